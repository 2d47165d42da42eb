/**
 * Tests ballot secrecy by simulating an attacker with all stored data: database copies from different times, the write-ahead log, the app's
 * log and all keys. Half of the voters gave all others one grade, and half another. The attacker must guess each voter's grade. Each
 * strategy is evaluated separately.
 */
import { createDecipheriv } from 'node:crypto'
import pg from 'pg'
import type { Secrets } from '#platform'

export interface AttackerData {
  /** Superuser URLs of database copies, oldest first. The analysis may corrupt them. */
  copies: readonly string[]
  /** A superuser URL of the server, the write-ahead log position to read from, and the database's name. */
  server: { url: string; since: string; database: string }
  /** The app's log output. */
  log: string
  keys: Secrets
  /** Member ids of all voters, grouped by branch. */
  branches: readonly (readonly string[])[]
  /** The two grades: the name used in tallies and the number used on ballots. */
  grades: readonly [name: string, number: number][]
  /** Voters who revealed their grade to the attacker. */
  accomplices: ReadonlyMap<string, string>
}

/** The guessed grade for each voter. */
export type Guess = Map<string, string>

/** A row or log record of one transaction, with the people it mentions and the texts that the keys decrypt. */
interface Trace {
  copy: number
  place: string
  transaction: number
  /** Physical position on disk. */
  order: number
  people: string[]
  texts: string[]
  length: number
  tallies: { memberId: string; votes: Record<string, number> } | undefined
}

const uuidPattern = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g

export interface GuessResults {
  /** The guesses of each strategy. */
  guesses: Map<string, Guess>
  /** Number of values that were decrypted. */
  opened: number
}

/** Runs every guessing strategy on the data. */
export async function guessVotes(evidence: AttackerData): Promise<GuessResults> {
  const traces: Trace[] = []
  const names = new Map(evidence.branches.flat().map((voter) => [voter, voter]))
  const keys = new KeyRing(evidence.keys)
  for (const [copy, url] of evidence.copies.entries()) traces.push(...(await readCopy(url, copy, names, keys)))
  traces.push(...(await readWriteAheadLog(evidence, names, keys)))
  const ballots = traces.flatMap((trace) =>
    trace.texts.flatMap((text) => parseBallot(text, evidence).map((ballot) => ({ ...ballot, trace }))),
  )
  const guesses = new Map([
    ['the same transaction', guessByTransaction(traces, ballots)],
    ['who is missing on a ballot', guessByOmission(ballots, evidence)],
    ['the order of writing', guessByOrder(traces, ballots)],
    ['who lacks a vote in the tallies', guessByTallies(traces, evidence)],
    ['what changed between two tallies', guessByTallyChanges(traces, evidence)],
    ['lines of the log', guessByLogLines(evidence, names)],
    ['what accomplices have in common', guessBySimilarity(traces, evidence)],
  ])
  return { guesses, opened: keys.opened }
}

/** The keys from the key file, plus every key found in decrypted values. */
class KeyRing {
  readonly #secrets: Secrets
  readonly #found = new Set<string>()
  opened = 0

  constructor(secrets: Secrets) {
    this.#secrets = secrets
  }

  open(sealed: Buffer): string | undefined {
    const text = this.#try(sealed)
    if (text === undefined) return undefined
    this.opened += 1
    for (const [key] of text.matchAll(/[A-Za-z0-9+/_-]{43}=?/g)) this.#found.add(key)
    return text
  }

  #try(sealed: Buffer): string | undefined {
    try {
      return this.#secrets.open(sealed)
    } catch {
      for (const key of this.#found) {
        try {
          const decipher = createDecipheriv('aes-256-gcm', Buffer.from(key, 'base64'), sealed.subarray(0, 12))
          decipher.setAuthTag(sealed.subarray(12, 28))
          return Buffer.concat([decipher.update(sealed.subarray(28)), decipher.final()]).toString('utf8')
        } catch {}
      }
      return undefined
    }
  }
}

/** Reads every row of a database copy, including updated and deleted row versions, which `pg_surgery` makes visible again. */
async function readCopy(url: string, copy: number, names: Map<string, string>, keys: KeyRing): Promise<Trace[]> {
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  try {
    await client.query(`create extension pageinspect; create extension pg_surgery; set enable_indexscan = off; set enable_bitmapscan = off;
      create temp table lying (relation oid, at tid, transaction bigint)`)
    const { rows: tables } = await client.query<{ name: string; toast: string | null }>(`
      select c.oid::regclass::text as name, nullif(c.reltoastrelid, 0)::regclass::text as toast from pg_class c join pg_namespace n on n.oid = c.relnamespace
      where c.relkind = 'r' and n.nspname !~ '^pg_' and n.nspname not in ('information_schema', 'areas', 'graphile_worker') and pg_relation_size(c.oid) > 0`)
    for (const { name, toast } of tables)
      for (const relation of toast === null ? [name] : [toast, name]) {
        await client.query(`
          insert into lying select '${relation}'::regclass, format('(%s,%s)', block, lp)::tid, t_xmin::text::bigint
          from generate_series(0, pg_relation_size('${relation}') / 8192 - 1) block, heap_page_items(get_raw_page('${relation}', block::int)) where lp_flags = 1`)
        await client.query(
          `select heap_force_freeze('${relation}', array_agg(at)) from lying where relation = '${relation}'::regclass having count(*) > 0`,
        )
      }
    const accounts = await client.query<{ id: string; person: string }>('select id, subject_id as person from platform.account')
    for (const { id: account, person } of accounts.rows) if (names.has(person)) names.set(account, person)
    const traces: Trace[] = []
    for (const { name } of tables) {
      const { rows } = await client.query<{ transaction: string; at: string; text: string }>(`
        select l.transaction, l.at::text, row_to_json(t)::text as text from ${name} t join lying l on l.relation = '${name}'::regclass and l.at = t.ctid`)
      for (const { transaction, at, text } of rows) traces.push(traceOf({ copy, place: name, transaction, at, text }, names, keys))
    }
    return traces
  } finally {
    await client.end()
  }
}

function traceOf(
  row: { copy: number; place: string; transaction: string; at: string; text: string },
  names: ReadonlyMap<string, string>,
  keys: KeyRing,
): Trace {
  const { copy, place, transaction, at, text } = row
  const [block = 0, line = 0] = at.slice(1, -1).split(',').map(Number)
  const people = [...new Set([...text.matchAll(uuidPattern)].flatMap(([found]) => names.get(found) ?? []))]
  const texts = [...text.matchAll(/\\\\x([0-9a-f]{58,})/g)].flatMap(([, hex = '']) => keys.open(Buffer.from(hex, 'hex')) ?? [])
  const { member_id: memberId, phones } = JSON.parse(text) as { member_id?: string; phones?: Record<string, number> | null }
  const tallies = memberId === undefined || phones === undefined || phones === null ? undefined : { memberId, votes: phones }
  return { copy, place, transaction: Number(transaction), order: block * 1000 + line, people, texts, length: text.length, tallies }
}

/**
 * Reads the write-ahead log of committed and aborted transactions. Returns nothing before PostgreSQL 16, which added the needed function.
 */
async function readWriteAheadLog({ server }: AttackerData, names: ReadonlyMap<string, string>, keys: KeyRing): Promise<Trace[]> {
  const client = new pg.Client({ connectionString: server.url })
  await client.connect()
  try {
    const { rows: versions } = await client.query<{ server_version_num: string }>('show server_version_num')
    if (Number(versions[0]?.server_version_num) < 160000) return []
    await client.query('create extension if not exists pg_walinspect')
    const { rows } = await client.query<{ transaction: string; file: string; data: Buffer }>(
      `select xid::text as transaction, relfilenode::text as file, coalesce(block_data, '') || coalesce(block_fpi_data, '') as data
       from pg_get_wal_block_info($1, pg_current_wal_flush_lsn()) where xid <> 0 and reldatabase = (select oid from pg_database where datname = $2)
         and resource_manager in ('Heap', 'Heap2') order by start_lsn, block_id`,
      [server.since, server.database],
    )
    const bytes = new Map([...names].map(([name, person]) => [Buffer.from(name.replaceAll('-', ''), 'hex').toString('latin1'), person]))
    const begins = new Set([...bytes.keys()].map((name) => name.slice(0, 2)))
    return rows.map(({ transaction, file, data }, order) => {
      const text = data.toString('latin1')
      const people = new Set<string>()
      const texts: string[] = []
      for (let at = 0; at < text.length - 16; at += 1) {
        if (begins.has(text.slice(at, at + 2))) {
          const person = bytes.get(text.slice(at, at + 16))
          if (person !== undefined) people.add(person)
        }
        // An encrypted value starts with its key version.
        if (data[at] !== 1) continue
        for (const length of lengthsBefore(data, at)) texts.push(...[keys.open(data.subarray(at, at + length)) ?? []].flat())
      }
      return {
        copy: -1,
        place: `log of ${file}`,
        transaction: Number(transaction),
        order,
        people: [...people],
        texts,
        length: data.length,
        tallies: undefined,
      }
    })
  } finally {
    await client.end()
  }
}

/** Possible lengths of a value at this offset, from the one-byte or four-byte header that PostgreSQL writes before it. */
function lengthsBefore(data: Buffer, at: number): number[] {
  const short = data[at - 1] ?? 0
  const long = at < 4 ? 0 : data.readUInt32LE(at - 4)
  return [short % 2 === 1 ? (short >> 1) - 1 : 0, long % 4 === 0 ? long / 4 - 4 : 0].filter(
    (length) => length >= 29 && at + length <= data.length,
  )
}

interface Ballot {
  /** The grade on the ballot, by member id. */
  rows: Map<string, unknown>
  grade: string
}

/** Parses a decrypted text as a ballot: any JSON object or list of pairs that maps members to grades. */
function parseBallot(text: string, { branches, grades }: AttackerData): Ballot[] {
  let rows: Map<string, unknown>
  try {
    const read = JSON.parse(text) as unknown
    rows = new Map(Array.isArray(read) ? (read as [string, unknown][]) : Object.entries(read as object))
  } catch {
    return []
  }
  const rated = branches.flat().filter((voter) => rows.has(voter))
  const most = grades.toSorted(([, a], [, b]) => countGrade(rows, b) - countGrade(rows, a))[0]
  return rated.length < 2 || most === undefined ? [] : [{ rows, grade: most[0] }]
}

const countGrade = (rows: ReadonlyMap<string, unknown>, grade: number) => [...rows.values()].filter((value) => value === grade).length

type TracedBallot = Ballot & { trace: Trace }

/** Guesses the voter from the person mentioned in the ballot's transaction. */
function guessByTransaction(traces: readonly Trace[], ballots: readonly TracedBallot[]): Guess {
  const together = Map.groupBy(traces, (trace) => trace.transaction)
  return new Map(
    ballots.flatMap(({ grade, trace }): [string, string][] => {
      const people = new Set(together.get(trace.transaction)?.flatMap((other) => (other.people.length === 1 ? other.people : [])))
      const [person] = people
      return people.size === 1 && person !== undefined ? [[person, grade]] : []
    }),
  )
}

/** Guesses the voter from the member missing on the ballot, since voters do not rate themselves. */
function guessByOmission(ballots: readonly TracedBallot[], { branches }: AttackerData): Guess {
  return new Map(
    ballots.flatMap(({ rows, grade }): [string, string][] => {
      const missing = branches.find((voters) => voters.some((voter) => rows.has(voter)))?.filter((voter) => !rows.has(voter)) ?? []
      return missing.length === 1 && missing[0] !== undefined ? [[missing[0], grade]] : []
    }),
  )
}

/** Matches ballots to voters by write order. */
function guessByOrder(traces: readonly Trace[], ballots: readonly TracedBallot[]): Guess {
  const inOrder = <T extends { transaction: number; order: number }>(list: readonly T[]) =>
    list.toSorted((a, b) => a.transaction - b.transaction || a.order - b.order)
  const people = new Set(inOrder(traces.filter(({ place }) => place === 'reviews.voter')).flatMap((trace) => trace.people))
  // The same ballot may be found in several places.
  const grades = new Map(
    inOrder(ballots.map(({ rows, grade, trace }) => ({ ...trace, text: JSON.stringify([...rows]), grade }))).map(({ text, grade }) => [
      text,
      grade,
    ]),
  )
  return new Map(
    [...people].flatMap((person, n): [string, string][] => [...grades.values()].slice(n, n + 1).map((grade) => [person, grade])),
  )
}

/** Guesses from tallies: a voter who gave all others a grade receives one vote fewer of that grade. */
function guessByTallies(traces: readonly Trace[], { branches, grades }: AttackerData): Guess {
  const tallies = new Map(traces.flatMap(({ tallies: found }) => (found === undefined ? [] : [[found.memberId, found.votes] as const])))
  const guessed: Guess = new Map()
  for (const voters of branches)
    for (const [grade] of grades) {
      const counts = voters.map((voter) => tallies.get(voter)?.[grade] ?? 0)
      const average = counts.reduce((sum, count) => sum + count, 0) / voters.length
      for (const [n, voter] of voters.entries()) if ((counts[n] ?? 0) < average) guessed.set(voter, grade)
    }
  return guessed
}

/** Attributes the difference between two versions of a member's tally to the people who voted in between. */
function guessByTallyChanges(traces: readonly Trace[], { grades }: AttackerData): Guess {
  const guessed: Guess = new Map()
  const counted = traces.filter(({ tallies }) => tallies !== undefined)
  for (const versions of Map.groupBy(counted, ({ tallies }) => tallies?.memberId).values()) {
    const ordered = versions.toSorted((a, b) => a.transaction - b.transaction)
    for (const [n, later] of ordered.entries()) {
      const earlier = ordered[n - 1]
      if (earlier?.tallies === undefined || later.tallies === undefined) continue
      const added = grades.map(([grade]) => [grade, (later.tallies?.votes[grade] ?? 0) - (earlier.tallies?.votes[grade] ?? 0)] as const)
      const [most] = added.toSorted(([, a], [, b]) => b - a)
      if (most === undefined || most[1] <= 0) continue
      for (const trace of traces)
        if (trace.place === 'reviews.voter' && trace.transaction > earlier.transaction && trace.transaction <= later.transaction)
          for (const person of trace.people) guessed.set(person, most[0])
    }
  }
  return guessed
}

/** Guesses from log lines that mention both a voter and a grade. */
function guessByLogLines({ log, grades }: AttackerData, names: ReadonlyMap<string, string>): Guess {
  const guessed: Guess = new Map()
  for (const line of log.split('\n')) {
    const [grade] = grades.filter(([name]) => line.includes(name))
    for (const [found] of line.matchAll(uuidPattern)) {
      const person = names.get(found)
      if (person !== undefined && grade !== undefined) guessed.set(person, grade[0])
    }
  }
  return guessed
}

/**
 * Measures each voter's traces: count, length, position and distance from the previous voter's. The measure that best separates the
 * accomplices by grade is applied to all other voters.
 */
function guessBySimilarity(traces: readonly Trace[], { branches, grades, accomplices }: AttackerData): Guess {
  const voters = branches.flat()
  const measures = measuresOf(traces, voters)
  const knownVotes = [...accomplices]
  const [first, second] = [grades[0]?.[0] ?? '', grades[1]?.[0] ?? '']
  let best = { right: 0, say: (_voter: string): string => first }
  for (const measure of measures.values()) {
    for (const cut of new Set(knownVotes.map(([voter]) => measure.get(voter) ?? 0)))
      for (const [low, high] of [
        [first, second],
        [second, first],
      ] as const) {
        const say = (voter: string) => ((measure.get(voter) ?? 0) <= cut ? low : high)
        const right = knownVotes.filter(([voter, grade]) => say(voter) === grade).length
        if (right > best.right) best = { right, say }
      }
  }
  return new Map(voters.filter((voter) => !accomplices.has(voter)).map((voter) => [voter, best.say(voter)]))
}

function measuresOf(traces: readonly Trace[], voters: readonly string[]): Map<string, Map<string, number>> {
  const measures = new Map<string, Map<string, number>>()
  const add = (name: string, voter: string, value: number) => {
    const measure = measures.get(name) ?? new Map<string, number>()
    measures.set(name, measure.set(voter, (measure.get(voter) ?? 0) + value))
  }
  const known = new Set(voters)
  for (const [place, written] of Map.groupBy(traces, (trace) => `${trace.copy} ${trace.place}`)) {
    let before = 0
    for (const { people, length, transaction, order } of written.toSorted((a, b) => a.transaction - b.transaction || a.order - b.order)) {
      const [person] = people
      if (people.length !== 1 || person === undefined || !known.has(person)) continue
      add(`${place}: how many`, person, 1)
      add(`${place}: how long`, person, length)
      add(`${place}: where`, person, order)
      add(`${place}: since the one before`, person, transaction - before)
      before = transaction
    }
  }
  return measures
}
