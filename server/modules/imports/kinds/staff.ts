import type { ImportDefinition } from '../definition.ts'

export const staffImport = {} as ImportDefinition
