/** Renders `server/rows.generated.d.ts`, the source of `TableRow` and of the row builders' types. */
export const rowTypesFile = new URL('../../rows.generated.d.ts', import.meta.url)

interface Table {
  name: string
  columns: { name: string; type: string; required: boolean }[]
}

/** The type that the driver returns for a column, given the parsers in `platform/db/database.ts`. */
function typeOf(sqlType: string): string {
  if (/^(text|uuid|date|timestamp with time zone|xid8)$/.test(sqlType)) return 'string'
  if (/^(smallint|integer|bigint|real|double precision|numeric(\(.*\))?)$/.test(sqlType)) return 'number'
  if (/^(text|uuid|integer|double precision)\[\]$/.test(sqlType)) return `${typeOf(sqlType.slice(0, -2))}[]`
  return { boolean: 'boolean', bytea: 'Buffer' }[sqlType] ?? 'unknown'
}

/** Array columns whose elements can be null, which the catalogue does not record. */
const arraysWithNulls = new Map([['cadres.summary.position_ids', '(string | null)[]']])

const keyOf = (table: Table): string => `'${table.name.replaceAll('"', '')}'`
const propertyOf = (column: string): string => column.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase())

/** The line that names a table's `timestamptz` columns, if it has any. */
function renderMomentColumns(table: Table): string[] {
  const names = table.columns.filter(({ type }) => type === 'timestamp with time zone').map(({ name }) => `'${propertyOf(name)}'`)
  return names.length === 0 ? [] : [`    ${keyOf(table)}: ${names.join(' | ')}`]
}

/** One property per table, with camel-case column names. */
export function renderRowTypes(tables: readonly Table[]): string {
  const rows = tables.flatMap((table) => [
    `    ${keyOf(table)}: {`,
    ...table.columns.map(({ name, type, required }) => {
      const property = propertyOf(name)
      const value = arraysWithNulls.get(`${table.name}.${name}`) ?? typeOf(type)
      return `      ${property}: ${value}${required || value === 'unknown' ? '' : ' | null'}`
    }),
    '    }',
  ])
  return `// Written by \`npm run generate\`; do not edit.
import '#platform'

declare module './platform/db/rows.ts' {
  interface TableRows {
${rows.join('\n')}
  }
  interface MomentColumns {
${tables.flatMap(renderMomentColumns).join('\n')}
  }
}
`
}
