/**
 * A year between both zones, by disc: the roster goes in, an appointment runs inside from the motion to the end of probation and only its notice comes out;
 * a talent applies outside, is judged inside, and is told outside. The first disc each way is carried by clicks, the others by HTTP.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Scope, sql } from '#platform'
import { addDays } from '#rules'
import { tablesWith } from '../../server/test/leakMarkers.ts'
import { sendRosters } from '../../server/test/roster.ts'
import { confirm, moveAndPublish, takeOffice } from './zones/appointment.ts'
import { byDisc, byHttp, pairZones } from './zones/exchange.ts'
import { openFileFromRoster } from './zones/files.ts'
import { readNotice, seeOnRoster } from './zones/roster.ts'
import { openZones, type Zones } from './zones/stage.ts'
import { applyOutside, judgeInside, tellOutside } from './zones/talent.ts'

let zones: Zones
beforeAll(async () => void (zones = await openZones()), 400_000)
afterAll(() => zones.close())

/** Each chapter goes on from the one before, so none can be told twice. */
const chapter = { timeout: 400_000, retry: 0 }

test('the zones are paired, and the roster goes in', chapter, async () => {
  const { outer, inner } = zones
  await pairZones(zones)
  await outer.catchUp()
  // Of the whole province, which is due now, the story carries one township.
  await outer.inside((ctx) =>
    ctx.query(sql`
      delete from exchange.roster_due d using organisations.organisation o
      where o.id = d.organisation_id and not ${new Scope(outer.township.path).covers(sql`o.path`)}`),
  )
  await sendRosters(outer.app)
  await byDisc(zones, 'extranet')
  const desk = await inner.open(await inner.named('陈思远', 'PERSONNEL_OFFICER'), '/console', { size: 'console' })
  await seeOnRoster(desk, outer.village.id, '盘文亮')
  await desk.context().close()
  expect((await openFileFromRoster(zones, '盘文亮')).cadreId).not.toBe('')
})

test('a talent applies outside, is judged inside, and is told outside', chapter, async () => {
  const phone = await applyOutside(zones)
  expect(phone.url()).toContain('/cases/')
  await byHttp(zones, 'extranet')
  await judgeInside(zones)
  await byHttp(zones, 'intranet')
  await tellOutside(zones, phone)
})

test('an appointment is decided inside, and its notice is read outside', chapter, async () => {
  await moveAndPublish(zones)
  await zones.passTo(addDays(zones.inner.today(), 2))
  await byDisc(zones, 'intranet')
  const phone = await zones.outer.faces.open('/news')
  expect(await readNotice(phone, '干部任前公示')).toMatch(/普永祥.*拟任金平县农业农村局局长/s)
  await phone.context().close()
  await byHttp(zones, 'extranet')
})

test('he takes office, and a year later is confirmed; outside there never was more than the notice', chapter, async () => {
  await zones.passTo(addDays(zones.inner.today(), 21))
  await zones.passTo(await takeOffice(zones))
  await confirm(zones)
  await byHttp(zones, 'intranet')
  const [outside, inside] = [zones.outer.faces.databaseUrl, zones.inner.faces.databaseUrl]
  const officers = ['陈思远', '罗文英', '苏文澜']
  expect(await tablesWith(inside, officers)).not.toEqual([])
  expect(await tablesWith(outside, [...officers, '云南民族大学行政管理专业', '有时急躁', '金干任', '村里学得会'])).toEqual([])
  expect(await tablesWith(outside, ['拟任金平县农业农村局局长'])).toEqual(['exchange.notice'])
})
