import { newId } from './device.ts'

/** Generates an ID without a timestamp, which could identify the author of anonymous data. */
export const newIdWithoutTime = (): string => `00000000-0000${newId().slice(13)}`
