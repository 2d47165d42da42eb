/** The assessment schedule (考核日程) as an A4 PDF: sessions, panels, expert hours and draws. */
import { centred, fonts, note, PdfDocument, small } from '#modules/portal/papers'
import { formatShanghaiTime, formatDay, dayOf } from '#rules'
import type { serializeDraw } from './draw.ts'
import { calculateExpertHours } from './hours.ts'
import { type SchedulePlan, sessionSlots, type ScheduleState, unannouncedSlots } from './plan.ts'
import { activeSeats } from './units.ts'

const headerRow = (...labels: string[]) => labels.map((text) => centred(text, true))

export async function renderSchedulePdf(
  schedule: ScheduleState,
  { frame }: SchedulePlan,
  draws: ReturnType<typeof serializeDraw>[],
  now: Date,
): Promise<Buffer> {
  const { assessment, units } = schedule
  const title = `${assessment.title}日程`
  const pdf = new PdfDocument(await fonts(), { title, foot: `${assessment.organisationName}　${title}`, at: now })
  pdf.title(assessment.organisationName, title)
  const draftLabel = unannouncedSlots(schedule).length > 0 ? '草案，尚未发布　' : ''
  pdf.centred(`${draftLabel}北京时间　每场阅看${frame.reading}分钟，连线${frame.talk}分钟`, note)
  const placed = sessionSlots(schedule).toSorted((a, b) => a.start - b.start || a.room - b.room)
  for (const [day, group] of Map.groupBy(placed, ({ start }) => dayOf(new Date(start)))) {
    pdf.gap(8)
    pdf.heading(formatDay(day, '-').zh, small)
    const rows = group.flatMap(({ unitId, room, start }) => {
      const at = (minutes: number) => formatShanghaiTime(start + minutes * 60_000)
      const times = [centred(at(0)), centred(`${at(frame.reading)}–${at(frame.reading + frame.talk)}`), centred(`${room}号`)]
      return units.filter((unit) => unit.unitId === unitId).map((unit) => [...times, { text: unit.unitName }, centred(`第${unit.panel}组`)])
    })
    pdf.table([56, 96, 56, 184, 56], rows, { head: headerRow('阅看', '连线', '考核室', '单位', '专家组') })
  }
  const hours = calculateExpertHours(schedule, now)
  if (hours !== null) {
    const lines = [
      { how: '本次安排', ...hours.scheduled },
      ...(hours.held.hours > 0 ? [{ how: '已举行', ...hours.held }] : []),
      ...hours.former.map((each) => ({ ...each, how: `往年：${each.how}` })),
    ]
    pdf.gap(10)
    pdf.keep((lines.length + 2) * 30)
    pdf.heading('专家用时', small)
    const rows = lines.map((line) => [
      { text: line.how },
      centred(`${line.days}天`),
      centred(`${line.hours}小时`),
      { text: line.sentence.zh },
    ])
    pdf.table([150, 44, 72, 182], rows, { head: headerRow('方式', '天数', '专家用时', '计算方法') })
  }
  pdf.gap(10)
  pdf.heading('专家组', small)
  const panels = Map.groupBy(
    units.toSorted((a, b) => (a.panel ?? 0) - (b.panel ?? 0)),
    (unit) =>
      `${unit.panel} ${activeSeats(unit)
        .map(({ accountId }) => accountId)
        .join()}`,
  )
  const members = [...panels.values()].flatMap((group) =>
    group.slice(0, 1).map((unit) => [
      centred(`第${unit.panel}组`),
      {
        text: activeSeats(unit)
          .map(({ name, chairs }) => (chairs ? `${name}（组长）` : name))
          .join('、'),
      },
      { text: group.map(({ unitName }) => unitName).join('、') },
    ]),
  )
  pdf.table([56, 196, 196], members, { head: headerRow('组别', '专家', '被考核单位') })
  pdf.gap(10)
  for (const { turn, at, byName, reason, seedHash, published } of draws.toReversed()) {
    const why = reason === '' ? '' : `，原因：${reason}`
    pdf.paragraph(`第${turn}次抽签：${formatDay(dayOf(new Date(at)), '-').zh}，${byName}${why}`, note, 0)
    pdf.paragraph(published === null ? `随机种子校验码 ${seedHash}` : `随机种子 ${published.asked.seed}`, note, 0)
  }
  return pdf.finish()
}
