/** Decrypts rows for the archive, and encrypts them again under the keys of the importing installation. */
import { createHmac, randomBytes } from 'node:crypto'
import { decryptAnswers, decryptTimelineRow, encryptAnswers, packEntries } from '#modules/core/cases'
import { type RawBuilder, type Secrets, sql } from '#platform'
import type { Answers } from '#procedures'
import type { Table } from './catalogue.ts'
import type { Manifest, Row } from './format.ts'

/** Columns under a case's own key, and the id to which each ciphertext is bound. */
const caseColumns: Readonly<Record<string, { column: string; boundTo: string }>> = {
  'cases.entry': { column: 'answers', boundTo: 'id' },
  'cases.packed': { column: 'entries', boundTo: 'case_id' },
  'certificates.edition': { column: 'reason', boundTo: 'act_id' },
}

const fromBytea = (value: unknown): Buffer | null => (typeof value === 'string' ? Buffer.from(value.slice(2), 'hex') : null)
const toBytea = (value: Buffer | null): string | null => value && `\\x${value.toString('hex')}`

/** `phone_sealed` is `phone_plain` in the archive. */
const plainName = (column: string): string => column.replace(/sealed$/, 'plain')

/** The columns as they are in the archive. */
export function describeColumns(table: Table): Manifest['tables'][number]['columns'] {
  return table.columns.map(({ name, type, description }) =>
    table.sealed.some(({ column }) => column === name)
      ? { name: plainName(name), type: 'text', description: `Decrypted ${name}. ${description}` }
      : { name, type: caseColumns[table.name]?.column === name ? 'json' : type, description },
  )
}

/** SQL: the columns of `t` that `decryptRow` needs. */
export function selectListSql({ name, columns }: Table): RawBuilder<unknown> {
  return sql.join([
    ...columns.map((column) => sql.ref(column.name)),
    ...(name === 'cases.case' ? [sql`key_sealed is null as is_erased`] : []),
    ...(name in caseColumns ? [sql`(select key_sealed from cases.case k where k.county = t.county and k.id = t.case_id) as case_key`] : []),
  ])
}

/** @throws Error if a ciphertext is damaged */
export function decryptRow(secrets: Secrets, table: Table, { case_key: caseKey, ...row }: Row): Row {
  for (const { column } of table.sealed) {
    const sealed = fromBytea(row[column])
    row[column] = undefined
    row[plainName(column)] = sealed?.length ? secrets.open(sealed) : null
  }
  const { column, boundTo = '' } = caseColumns[table.name] ?? {}
  if (column === undefined) return row
  const sealedKey = fromBytea(caseKey)
  const key = sealedKey === null ? undefined : Buffer.from(secrets.open(sealedKey), 'base64')
  const [id, sealed] = [String(row[boundTo]), fromBytea(row[column])]
  row[column] = table.name === 'cases.packed' ? decryptTimelineRow(key, { id, step: '', sealed }) : decryptAnswers(key, id, sealed)
  return row
}

/** Returns the reverse of `decryptRow`. Case keys derive from a random seed that is never stored, so that no list of keys is held in memory. */
export function createRowEncryptor(secrets: Secrets): (table: Table, row: Row) => Row {
  const seed = randomBytes(32)
  const keyOf = (caseId: unknown): Buffer => createHmac('sha256', seed).update(String(caseId)).digest()
  return (table, { is_erased: isErased, used_by: _usedBy, ...row }) => {
    for (const { column, hash } of table.sealed) {
      const text = row[plainName(column)]
      delete row[plainName(column)]
      row[column] = typeof text === 'string' ? toBytea(secrets.seal(text)) : null
      if (hash !== undefined)
        row[hash.column] = typeof text === 'string' ? toBytea(secrets.lookup(hash.kind, hash.of?.(text) ?? text)) : null
    }
    // The stub of a member who left has no number; see `members.rehome`.
    if (table.name === 'members.member' && row['identity_sealed'] === null)
      Object.assign(row, { identity_sealed: '', identity_hash: `\\x${String(row['id']).replaceAll('-', '')}` })
    if (table.name === 'cases.case')
      row['key_sealed'] = isErased === true ? null : toBytea(secrets.seal(keyOf(row['id']).toString('base64')))
    const { column, boundTo = '' } = caseColumns[table.name] ?? {}
    if (column === undefined) return row
    const [key, id, value] = [keyOf(row['case_id']), String(row[boundTo]), row[column]]
    row[column] = toBytea(
      table.name === 'cases.packed'
        ? packEntries(key, id, value as Parameters<typeof packEntries>[2])
        : encryptAnswers(key, id, value as Answers),
    )
    return row
  }
}
