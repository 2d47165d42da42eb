/** The assessment schedule (考核日程) as an A4 PDF: sessions, panels, expert hours and draws. */
import { centred, fonts, note, PdfDocument, small } from '#modules/portal/papers'
import { clockOf, formatDay, dayOf } from '#rules'
import type { presentDraw } from './draw.ts'
import { hoursOf } from './hours.ts'
import { type Plan, placedOf, type Standing, untold } from './plan.ts'
import { sitting } from './units.ts'

const head = (...words: string[]) => words.map((text) => centred(text, true))

export async function writeSchedule(
  standing: Standing,
  { frame }: Plan,
  draws: ReturnType<typeof presentDraw>[],
  now: Date,
): Promise<Buffer> {
  const { assessment, units } = standing
  const title = `${assessment.title}日程`
  const sheet = new PdfDocument(await fonts(), { title, foot: `${assessment.organisationName}　${title}`, at: now })
  sheet.title(assessment.organisationName, title)
  const isDraft = untold(standing).length > 0 ? '草案，尚未发出　' : ''
  sheet.centred(`${isDraft}北京时间　每场阅看${frame.reading}分钟，连线${frame.talk}分钟`, note)
  const placed = placedOf(standing).toSorted((a, b) => a.start - b.start || a.room - b.room)
  for (const [day, own] of Map.groupBy(placed, ({ start }) => dayOf(new Date(start)))) {
    sheet.gap(8)
    sheet.heading(formatDay(day, '-').zh, small)
    const rows = own.flatMap(({ unitId, room, start }) => {
      const at = (minutes: number) => clockOf(start + minutes * 60_000)
      const times = [centred(at(0)), centred(`${at(frame.reading)}–${at(frame.reading + frame.talk)}`), centred(`${room}号`)]
      return units.filter((unit) => unit.unitId === unitId).map((unit) => [...times, { text: unit.unitName }, centred(`第${unit.panel}组`)])
    })
    sheet.table([56, 96, 56, 184, 56], rows, { head: head('阅看', '连线', '考核室', '单位', '专家组') })
  }
  const hours = hoursOf(standing, now)
  if (hours !== null) {
    const lines = [
      { how: '本次安排', ...hours.scheduled },
      ...(hours.held.hours > 0 ? [{ how: '已经举行', ...hours.held }] : []),
      ...hours.former.map((each) => ({ ...each, how: `往年：${each.how}` })),
    ]
    sheet.gap(10)
    sheet.keep((lines.length + 2) * 30)
    sheet.heading('专家用时', small)
    const rows = lines.map((line) => [
      { text: line.how },
      centred(`${line.days}天`),
      centred(`${line.hours}小时`),
      { text: line.sentence.zh },
    ])
    sheet.table([150, 44, 72, 182], rows, { head: head('方式', '天数', '专家用时', '算法') })
  }
  sheet.gap(10)
  sheet.heading('专家组', small)
  const panels = Map.groupBy(
    units.toSorted((a, b) => (a.panel ?? 0) - (b.panel ?? 0)),
    (unit) =>
      `${unit.panel} ${sitting(unit)
        .map(({ accountId }) => accountId)
        .join()}`,
  )
  const members = [...panels.values()].flatMap((own) =>
    own.slice(0, 1).map((unit) => [
      centred(`第${unit.panel}组`),
      {
        text: sitting(unit)
          .map(({ name, chairs }) => (chairs ? `${name}（组长）` : name))
          .join('、'),
      },
      { text: own.map(({ unitName }) => unitName).join('、') },
    ]),
  )
  sheet.table([56, 196, 196], members, { head: head('组', '专家', '考核的单位') })
  sheet.gap(10)
  for (const { turn, at, byName, reason, seedHash, published } of draws.toReversed()) {
    const why = reason === '' ? '' : `，原因：${reason}`
    sheet.paragraph(`第${turn}次抽签：${formatDay(dayOf(new Date(at)), '-').zh}，${byName}${why}`, note, 0)
    sheet.paragraph(published === null ? `种子的指纹 ${seedHash}` : `种子 ${published.asked.seed}`, note, 0)
  }
  return sheet.finish()
}
