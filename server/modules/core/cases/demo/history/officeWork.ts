/** Demo history of duty shifts, disputed figures and information requests. */
import { randomUUID } from 'node:crypto'
import { demoPersonName } from '#modules/directory/registers'
import { type Context, DomainError, type Node, type Services } from '#platform'
import { findProcedure } from '#procedures/definitions'
import { addDays, dayOf, formatDay } from '#rules'
import { matchExistingData } from '../../reporting/duplicateRequests.ts'
import { infoRequestHooks } from '../../reporting/requests.ts'
import { demoRegisterChoice } from '../demoCase.ts'
import { type CaseScript, cycle, parseTable, placeChoice, toWeekday } from './script.ts'

const dutyNotes = [
  '接听群众来电4次，均已答复。',
  '收到气象预警1条，已通知相关责任人。',
  '值班期间情况正常，通信设备完好。',
  '接待来访群众2人，诉求已登记转办。',
]

export function dutyScripts(at: Node, n: number, today: string): CaseScript[] {
  const day = addDays(today, 10)
  const shift = demoRegisterChoice('shifts', at.id, 110, `${formatDay(day).zh}值班`)
  const wish = `当日${cycle(['参加培训', '外出调研', '参加会议'], n)}，申请与${demoPersonName(n * 5)}调班`
  return [
    { procedure: 'handover', at, on: addDays(today, -1 - (n % 3)), answers: { happened: cycle(dutyNotes, n) }, steps: [['takeOver', 0]] },
    {
      procedure: 'shift-swap',
      at,
      on: toWeekday(addDays(today, -2)),
      answers: { shift, day, wish },
      steps: [
        ['allow', 0],
        ['take', 0],
      ],
    },
    {
      procedure: 'figure',
      at,
      on: toWeekday(addDays(today, -5 - n * 7)),
      answers: { place: placeChoice(at), figure: cycle(['上月办结数量', '在用设备数量'], n), should: '与本单位台账不一致，请核实' },
      steps: [['explain', 1, { explanation: '经核实，差异由统计时点不同造成，平台数据无误。' }]],
    },
  ]
}

/** Subject, reason and a unit's answer. */
const requests = parseTable(`
办公用房安全隐患排查情况 | 用于安排修缮计划 | 已完成排查，发现屋面渗水1处。
无障碍设施改造需求 | 用于编制改造预算 | 需增设坡道1处、扶手2处。
双语宣传资料需求 | 用于确定印制数量 | 需双语宣传折页200份。`)

/** One completed request from each place that has units below it, with an objection and the answers of the other places. */
export async function requestScripts(ctx: Context, services: Services, places: readonly Node[]): Promise<CaseScript[]> {
  const defined = findProcedure('info-request')
  if (defined === undefined) return []
  const scripts: CaseScript[] = []
  for (const [n, at] of places.entries()) {
    const [rest = '', why, text] = cycle(requests, n)
    const [id, on] = [randomUUID(), toWeekday(addDays(dayOf(ctx.now), -25 - n * 8))]
    const level = at.kind === 'DEPARTMENT' ? (at.county.endsWith('00') ? 'COUNTY' : 'TOWNSHIP') : 'DIRECT'
    const answers = { rest, why, level, every: 'ONCE', firstOn: addDays(on, 14), until: addDays(on, 20), minutes: 20 }
    const recipients = await infoRequestHooks
      .opens?.(ctx, services, { defined, organisation: at, areaCode: undefined, atOffice: true, on }, answers)
      .catch((error: unknown) => {
        if (!(error instanceof DomainError)) throw error
      })
    if (recipients === undefined) continue
    const request = { entryId: id, name: rest, organisationId: at.id }
    const units = places.filter(({ parentId, kind, county }) =>
      level === 'TOWNSHIP' ? kind === 'SERVICE_CENTRE' && county === at.county : parentId === at.id,
    )
    scripts.push(
      {
        id,
        procedure: 'info-request',
        at,
        on,
        answers: { ...answers, ...recipients },
        steps: [
          ['sort', 0, matchExistingData(rest)],
          ['agree', 0],
        ],
      },
      ...units.map((unit) => ({ procedure: 'info-answer', at: unit, on: addDays(on, 7), answers: { request, text }, steps: [] })),
      {
        procedure: 'info-objection',
        at,
        on: addDays(on, 1),
        answers: { request, kind: 'LONG', text: '填报内容较多，建议精简。', own: false },
        steps: [['answer', 1, { answer: '仅需简要说明数量，无需另附表格和佐证材料。' }]],
      },
    )
  }
  return scripts
}
