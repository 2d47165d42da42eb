import type { ImportDefinition } from '../definition.ts'

export const registersImport = {} as ImportDefinition
