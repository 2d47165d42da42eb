import type { ImportDefinition } from '../definition.ts'

export const pastCasesImport = {} as ImportDefinition
