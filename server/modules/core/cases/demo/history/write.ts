/** Stores scripted demo cases: a few through the case engine, or thousands of closed ones in bulk. */
import { randomUUID } from 'node:crypto'
import { agencyId, type Office } from '#modules/directory/agencies'
import { type Context, type Services, sql } from '#platform'
import { getCaseState, getChosenRecords, getPersonAnswers, isChosen, isOffice } from '#procedures'
import type { CaseDetail } from '../../caseDetail.ts'
import { randomCaseNumber } from '../../numbers.ts'
import { createCaseWithHistory } from '../../open.ts'
import { createCaseKey } from '../../storage/answers.ts'
import { packEntries } from '../../storage/packed.ts'
import { type CaseScript, replayScript } from './script.ts'

export async function writeScripts(ctx: Context, services: Services, scripts: readonly CaseScript[]): Promise<void> {
  for (const script of scripts) {
    const { id = randomUUID(), at = null, procedure, area } = script
    await createCaseWithHistory(ctx, services, {
      id,
      organisation: at,
      procedure,
      areaCode: area,
      rows: replayScript(script, ctx.now).rows,
    })
  }
}

const codeLengths = { PROVINCE: 2, PREFECTURE: 4, COUNTY: 6, TOWNSHIP: 9, VILLAGE: 12 }

/** Lists the agency id of each side, as the demo sets agencies up. This saves a query for each case. */
const listOfficeIds = ({ defined, life }: Pick<CaseDetail, 'defined' | 'life'>, area: string) =>
  Object.entries(defined.sides).flatMap(([name, side]): [side: string, id: string][] => {
    if (!isOffice(side)) return []
    if ('matter' in side) {
      const length = codeLengths[side.level]
      return [[name, agencyId(area.slice(0, length).padEnd(12, '0'), length > 6 || side.matter === 'GOVERNMENT' ? '' : side.matter)]]
    }
    const chosen = 'whose' in side ? life.answers[side.whose] : undefined
    return isChosen(chosen) ? [[name, chosen.organisationId]] : []
  })

type ClosedCase = CaseDetail & { key: Buffer }

async function buildClosedCases(ctx: Context, services: Services, scripts: readonly CaseScript[]): Promise<ClosedCase[]> {
  const closed = scripts.flatMap((script) => {
    const played = replayScript(script, ctx.now)
    const isClosed = played.defined.states[getCaseState(played.life)]?.end !== undefined
    return isClosed ? [{ script, played, sides: listOfficeIds(played, script.area ?? '') }] : []
  })
  const ids = [...new Set(closed.flatMap(({ sides }) => sides.map(([, id]) => id)))]
  const agencies = Map.groupBy(
    await ctx.query(sql<Office>`select id, path, name from agencies.agency where id = any(${ids}::uuid[])`),
    ({ id }) => id,
  )
  return closed.map(({ script: { id = randomUUID(), procedure, area = '', on }, played, sides }) => {
    const offices = new Map(sides.flatMap(([side, officeId]) => (agencies.get(officeId) ?? []).map((office) => [side, office] as const)))
    const { key, sealed } = createCaseKey(services)
    const county = area.slice(0, 6)
    return {
      ...played,
      id,
      county,
      procedure,
      key,
      offices,
      rows: played.rows.map((row) => ({ ...row, nodeId: offices.get(row.side)?.id ?? null })),
      number: randomCaseNumber(county, on),
      version: played.defined.version,
      areaCode: area,
      organisationId: null,
      applicantId: null,
      receivedBy: [...offices.values()][0]?.id ?? id,
      openedOn: on,
      closedOn: played.rows.at(-1)?.on ?? on,
      keySealed: sealed,
    }
  })
}

/** Builds an insert of rows whose keys are column names. */
function insertRows(table: string, rows: readonly object[]) {
  const columns = sql.raw(Object.keys(rows[0] ?? { county: '' }).join())
  return sql`insert into ${sql.table(table)} (${columns}) select ${columns} from json_populate_recordset(null::${sql.table(table)}, ${JSON.stringify(rows)}::json)`
}

const toBytea = (bytes: Buffer | null) => bytes && `\\x${bytes.toString('hex')}`

function toCaseRow({ county, id, number, procedure, version, defined, life, rows, ...rest }: ClosedCase) {
  const state = getCaseState(life)
  const trips = defined.states[state]?.end === 'done' ? defined.trips : undefined
  return {
    county,
    id,
    number,
    procedure,
    version,
    state,
    area_code: rest.areaCode,
    received_by: rest.receivedBy,
    opened_on: rest.openedOn,
    closed_on: rest.closedOn,
    entries: rows.length,
    key_sealed: toBytea(rest.keySealed),
    packed: true,
    trips_before: trips?.before,
    trips_now: trips?.now,
    filed: life.answers[defined.filed ?? ''],
    about_id: getChosenRecords(life.answers)[0]?.[1].entryId,
  }
}

/** One completed turn for each office that received the case or acted in it. */
function toTurnRows({ county, id, offices, rows, receivedBy, openedOn, closedOn }: ClosedCase) {
  const involved = [...offices].filter(([side, office]) => office.id === receivedBy || rows.some((row) => row.side === side))
  return involved
    .filter(([, office], n) => involved.findIndex(([, other]) => other.id === office.id) === n)
    .map(([side, office]) => ({
      county,
      id: randomUUID(),
      case_id: id,
      side,
      node_id: office.id,
      path: office.path,
      since: openedOn,
      done_on: closedOn,
    }))
}

/** Small enough that building a batch does not hold up requests. */
const batchSize = 200

/** Stores the scripts of areas that have ended by today, packed and without events. Skips a case whose random number is taken. */
export async function writeClosedScripts(ctx: Context, services: Services, scripts: readonly CaseScript[]): Promise<CaseDetail[]> {
  const { secrets } = services
  const all: CaseDetail[] = []
  for (let n = 0; n < scripts.length; n += batchSize) {
    const built = await buildClosedCases(ctx, services, scripts.slice(n, n + batchSize))
    const inserted = await ctx.query(
      sql<{ id: string }>`${insertRows('cases.case', built.map(toCaseRow))} on conflict do nothing returning id`,
    )
    const ids = new Set(inserted.map(({ id }) => id))
    const cases = built.filter(({ id }) => ids.has(id))
    const packed = cases.map(({ county, id, key, rows }) => ({ county, case_id: id, entries: toBytea(packEntries(key, id, rows)) }))
    const concerned = cases.flatMap(({ county, id, openedOn, life }) =>
      getPersonAnswers(life.answers).map(([field, { name, identityNumber }]) => ({
        county,
        case_id: id,
        opened_on: openedOn,
        field,
        name,
        identity_sealed: toBytea(secrets.seal(identityNumber)),
        identity_hash: toBytea(secrets.lookup('identity', identityNumber)),
      })),
    )
    await ctx.query(insertRows('cases.turn', cases.flatMap(toTurnRows)))
    await ctx.query(insertRows('cases.packed', packed))
    await ctx.query(insertRows('cases.concerned', concerned))
    all.push(...cases)
  }
  return all
}
