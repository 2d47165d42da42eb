/** Metadata of tables: placement, row-level security, value lists, encrypted columns, files and references. */
import type { RecordFiles } from '../files/holds.ts'
import type { Secrets } from '../runtime/secrets.ts'
import type { Context } from './context.ts'
import { type RawBuilder, sql } from './database.ts'
import { nodeHandledBy, nodeHistory, pastPath, type References } from '../references/declarations.ts'
import { personHandledBy, personHistory, ownData, personReference } from '../references/personDeclarations.ts'

/**
 * `placement` is only a declaration: all tables are in one database. `reference`: small lookup data. `distributed`: could be split by the
 * column `by`, which tests require in every unique key. `local`: would not be split.
 */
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
  sealed?: readonly EncryptedColumn[]
  /**
   * Non-unique indexes that are built while the platform serves, if the table is large (indexes.ts). By name, each is the SQL that follows
   * the table in `create index`. To change one, give it a new name.
   */
  indexes?: Readonly<Record<string, string>>
  /** Where its rows contain the ids of files. */
  files?: FileColumns
  /** The columns that point at a node, an area or a person. */
  references?: References
} & ({ placement: 'reference' | 'local' } | { placement: 'distributed'; by: 'county' | 'account_id' })

export interface EncryptedColumn {
  column: string
  /** The keyed lookup hash. It covers the whole text unless `of` selects a part. */
  hash?: { column: string; kind: string; of?: (text: string) => string }
}

export interface FileColumns {
  /** Columns with ids of uploads: a UUID, an array, JSON or `sealed` text. The module calls `holdFiles` whenever it writes one. */
  held?: readonly string[]
  /** The column with the id of the record that holds them. Default: `id`. */
  record?: string
  /** Replaces `held` for ids that only the module can decrypt. @param condition SQL condition on the table */
  read?: (ctx: Context, keys: { secrets: Secrets }, condition: RawBuilder<unknown>) => Promise<RecordFiles[]>
  /** Columns that need no hold, each with the reason. */
  unheld?: Readonly<Record<string, string>>
}

// `open` gives the reason why a table needs no row-level security.

export const platformTables: TableDefinition[] = [
  {
    table: 'platform.event',
    placement: 'distributed',
    by: 'county',
    open: 'ids only, read by projections',
    references: { node_id: nodeHistory, subject_id: nodeHistory, data: nodeHistory, path: pastPath('history'), account_id: personHistory },
  },
  { table: 'platform.job_failure', placement: 'local', open: 'no persons' },
  { table: 'platform.rekeyed', placement: 'local', open: 'no persons' },
  { table: 'platform.projection', placement: 'local', open: 'no persons' },
  {
    table: 'platform.audit',
    placement: 'distributed',
    by: 'county',
    open: 'written for every caller, read by subject',
    references: { subject_id: nodeHistory, post_node_id: nodeHistory, account_id: personHistory },
  },
  { table: 'platform.witness_end', placement: 'local', open: 'no persons' },
  {
    table: 'platform.account',
    placement: 'local',
    values: { suspension_cause: ['ADMINISTRATOR', 'DISUSE'] },
    open: 'phone numbers are encrypted; looked up by keyed hash before authentication',
    sealed: [{ column: 'phone_sealed', hash: { column: 'phone_hash', kind: 'phone' } }],
    references: {
      person_id: personHandledBy('links the records of one person; a closure clears it'),
      id: personReference({ on: 'died', policy: 'end', isLive: sql`not t.is_deceased`, set: sql`is_deceased = true` }),
      subject_id: personHandledBy('links the records of one person; a closure clears it'),
    },
  },
  {
    table: 'platform.post',
    placement: 'local',
    open: 'read to determine the scope',
    references: {
      node_id: nodeHandledBy('the module that ends a node also ends its posts'),
      account_id: personHandledBy('the module that ends its subject or account also ends it'),
      granted_by: personHistory,
    },
  },
  {
    table: 'platform.session',
    placement: 'local',
    open: 'read before authentication',
    references: { account_id: personHandledBy('valid only while the account is enabled') },
  },
  {
    table: 'platform.external_identity',
    placement: 'local',
    open: 'encrypted; looked up by keyed hash before authentication',
    sealed: [{ column: 'subject_sealed', hash: { column: 'subject_hash', kind: 'external identity' } }],
    references: { account_id: ownData },
  },
  { table: 'platform.sign_in_policy', placement: 'local', open: 'no persons' },
  {
    table: 'platform.second_factor',
    placement: 'local',
    values: { kind: ['TOTP', 'PASSKEY'] },
    open: 'encrypted; read during authentication',
    sealed: [{ column: 'sealed' }],
    references: { account_id: ownData },
  },
  {
    table: 'platform.phone_key',
    placement: 'local',
    open: 'encrypted; read before authentication',
    sealed: [{ column: 'sealed' }],
    references: { account_id: ownData },
  },
  { table: 'platform.recovery_code', placement: 'local', open: 'hashes only', references: { account_id: ownData } },
  {
    table: 'platform.factor_challenge',
    placement: 'local',
    values: { purpose: ['ADD_TOTP', 'ADD_PASSKEY', 'VERIFY_PASSKEY'] },
    open: 'encrypted; read by session',
    sealed: [{ column: 'sealed' }],
    references: { account_id: ownData },
  },
  { table: 'platform.one_time_code', placement: 'local', open: 'keyed hashes only, deleted after a day' },
  {
    table: 'platform.outgoing',
    placement: 'local',
    open: 'encrypted; also written for unregistered numbers, deleted when sent or expired',
    sealed: [{ column: 'sealed' }],
  },
  {
    table: 'platform.daily_quota',
    placement: 'distributed',
    by: 'account_id',
    open: 'counts only',
    references: { account_id: personHistory },
  },
  { table: 'platform.attempt', placement: 'local', open: 'no persons' },
  { table: 'platform.idempotent_request', placement: 'local', open: 'only the same request can find and decrypt a row' },
  {
    table: 'platform.agreement',
    placement: 'distributed',
    by: 'county',
    values: { state: ['ASKED', 'AGREED', 'DONE', 'REFUSED', 'WITHDRAWN'] },
    open: 'read by approvers in any of their posts',
    sealed: [{ column: 'asked_sealed' }],
    files: { held: ['asked_sealed'] },
    references: {
      node_id: nodeHandledBy('the request is tried again after a change'),
      account_id: personHandledBy('the request is tried again after a change'),
      concerns: personHistory,
      decided_by: personHistory,
    },
  },
  {
    table: 'platform.notification',
    placement: 'distributed',
    by: 'account_id',
    open: 'written for others, read by account',
    references: {
      account_id: personReference(...ownData.rules, {
        on: 'died',
        policy: 'end',
        isLive: sql`t.digested_at is null`,
        set: sql`digested_at = platform.now()`,
      }),
    },
  },
  {
    table: 'platform.expired_notification',
    placement: 'distributed',
    by: 'account_id',
    open: 'keys only; read to notify other users',
    references: { account_id: ownData },
  },
  {
    table: 'platform.notification_choice',
    placement: 'distributed',
    by: 'account_id',
    open: 'read to notify other users',
    references: { account_id: ownData },
  },
  {
    table: 'platform.push_subscription',
    placement: 'distributed',
    by: 'account_id',
    open: 'encrypted; read to notify other users',
    sealed: [
      {
        column: 'subscription_sealed',
        hash: { column: 'address_hash', kind: 'push-address', of: (text) => (JSON.parse(text) as { endpoint: string }).endpoint },
      },
    ],
    references: { account_id: ownData },
  },
  {
    table: 'platform.text_message',
    placement: 'distributed',
    by: 'account_id',
    open: 'written for others, read by account',
    references: { account_id: ownData },
  },
  {
    table: 'platform.trusted_key',
    placement: 'local',
    open: 'public keys only; read to verify signatures before authentication',
    references: { holder_id: nodeHistory },
  },
  { table: 'platform.withdrawal', placement: 'local', open: 'names the user who revoked a key; read with the key' },
  { table: 'platform.file_key', placement: 'local', open: 'no persons', sealed: [{ column: 'key_sealed' }] },
  { table: 'platform.blob', placement: 'local', open: 'no persons', sealed: [{ column: 'key_sealed' }] },
  { table: 'platform.pending_key', placement: 'local', open: 'no persons' },
  { table: 'platform.video_room', placement: 'local' },
  { table: 'platform.video_stay', placement: 'local' },
  {
    table: 'platform.file',
    placement: 'local',
    open: 'read by account, or through the record that holds it',
    references: { account_id: personHandledBy('the records that hold it decide') },
  },
  {
    table: 'platform.file_hold',
    placement: 'local',
    open: 'ids only; no response contains them',
    files: { unheld: { file_id: 'the hold itself' } },
  },
  { table: 'platform.consequence', placement: 'local', open: 'ids, days and flags only; no response contains them' },
  { table: 'platform.syslog_cursor', placement: 'local', open: 'no persons' },
  { table: 'platform.backfill', placement: 'local', open: 'no persons' },
]
