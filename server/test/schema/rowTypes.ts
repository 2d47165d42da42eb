/** Renders `server/rows.generated.d.ts`, the source of `TableRow`. */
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

/** One property per table, with camel-case column names. */
export function renderRowTypes(tables: readonly Table[]): string {
  const rows = tables.flatMap((table) => [
    `    '${table.name.replaceAll('"', '')}': {`,
    ...table.columns.map(({ name, type, required }) => {
      const property = name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase())
      return `      ${property}: ${typeOf(type)}${required || typeOf(type) === 'unknown' ? '' : ' | null'}`
    }),
    '    }',
  ])
  return `// Written by \`npm run generate\`; do not edit.
import '#platform'

declare module './platform/db/rows.ts' {
  interface TableRows {
${rows.join('\n')}
  }
}
`
}
