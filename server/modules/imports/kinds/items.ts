import type { ImportDefinition } from '../definition.ts'

export const itemsImport = {} as ImportDefinition
