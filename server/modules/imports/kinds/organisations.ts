import type { ImportDefinition } from '../definition.ts'

export const organisationsImport = {} as ImportDefinition
