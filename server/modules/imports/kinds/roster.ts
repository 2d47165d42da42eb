import type { ImportDefinition } from '../definition.ts'

export const rosterImport = {} as ImportDefinition
