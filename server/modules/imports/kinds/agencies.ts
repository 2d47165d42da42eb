import type { ImportDefinition } from '../definition.ts'

export const agenciesImport = {} as ImportDefinition
