/** Metadata of the platform's tables: placement in a distributed database, row-level security, value lists and encrypted columns. */

/** `reference`: small, on every node · `distributed`: split by the named column · `local`: on the coordinator only. */
export type TableDefinition = {
  table: string
  /**
   * Why the web role may see all rows. Without a reason, `migrate` enables row-level security: callers see only their post's scope and
   * their own records.
   */
  open?: string
  /** The zone that writes it; the other holds a copy that only the exchange writes. Absent: each zone has rows of its own, and none crosses. */
  master?: 'extranet' | 'intranet'
  /** Allowed values per column, usually an enum from the contract. `migrate` keeps the check constraints in sync. */
  values?: Readonly<Record<string, readonly string[]>>
  /** Columns encrypted with `Secrets.seal`, listed so that key rotation can re-encrypt them. */
  sealed?: readonly Sealed[]
} & ({ placement: 'reference' | 'local' } | { placement: 'distributed'; by: 'county' | 'account_id' })

export interface Sealed {
  column: string
  /** The keyed lookup hash. It covers the whole text unless `of` selects a part. */
  hash?: { column: string; kind: string; of?: (text: string) => string }
}

export const platformTables: TableDefinition[] = [
  { table: 'platform.event', placement: 'distributed', by: 'county', open: 'ids only, read by projections' },
  { table: 'platform.rekeyed', placement: 'local', open: 'no persons' },
  { table: 'platform.projection', placement: 'local', open: 'no persons' },
  { table: 'platform.audit', placement: 'distributed', by: 'county', open: 'must be written for everybody, read by subject' },
  { table: 'platform.witness_end', placement: 'local', open: 'no persons' },
  {
    table: 'platform.account',
    placement: 'local',
    open: 'numbers are sealed; found by keyed hash before anybody is known',
    sealed: [{ column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'phone' } }],
  },
  { table: 'platform.post', placement: 'local', open: 'read before the scope is known, which it decides' },
  { table: 'platform.session', placement: 'local', open: 'read before anybody is known' },
  { table: 'platform.one_time_code', placement: 'local', open: 'keyed hashes only, gone after a day' },
  {
    table: 'platform.outgoing',
    placement: 'local',
    open: "sealed; written for numbers that may be nobody's, gone within minutes",
    sealed: [{ column: 'sealed' }],
  },
  { table: 'platform.attempt', placement: 'local', open: 'no persons' },
  {
    table: 'platform.agreement',
    placement: 'distributed',
    by: 'county',
    values: { state: ['ASKED', 'AGREED', 'DONE', 'REFUSED', 'WITHDRAWN'] },
    open: 'read by whoever may agree, in whatever post they act',
    sealed: [{ column: 'asked_sealed' }],
  },
  { table: 'platform.notification', placement: 'distributed', by: 'account_id', open: 'written for others, read by account' },
  { table: 'platform.notification_choice', placement: 'distributed', by: 'account_id', open: 'read when others are told' },
  {
    table: 'platform.push_subscription',
    placement: 'distributed',
    by: 'account_id',
    open: 'sealed, read when others are told',
    sealed: [
      {
        column: 'subscription_sealed',
        hash: { column: 'address_hash', kind: 'push-address', of: (text) => (JSON.parse(text) as { endpoint: string }).endpoint },
      },
    ],
  },
  { table: 'platform.text_message', placement: 'distributed', by: 'account_id', open: 'written for others, read by account' },
  { table: 'platform.trusted_key', placement: 'local', open: 'public keys only; read to know who signed, before anybody is known' },
  { table: 'platform.withdrawal', placement: 'local', open: 'names who took trust back, read beside the key' },
  { table: 'platform.blob', placement: 'local', open: 'no persons' },
  { table: 'platform.file', placement: 'local', open: 'read by account, or through the record that holds it' },
]
