/** The whole menu, the addresses of merged lists, and the filters of a list. */
import { fireEvent, screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { listAdmissions } from '#contract/membership/admission'
import { me } from '#contract/portal/identity'
import { holds, type Role, roleNames } from '#contract/roles'
import texts from '../shared/i18n/zh/console.json'
import { pressKey, setUpPages, textsOf } from '../test/renderPages.tsx'
import { Console } from './Console.tsx'
import { features } from './features.ts'
import { counters, departments, partyOffices, serviceManagers } from './ui/audience.ts'
import { buildMenu } from './ui/menu.ts'
import { getPage, pagesFor, registerFeatures } from './ui/navigation.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

const pagesOf = (role: Role) => pagesFor((permission) => holds(role, permission, true), 'LOCAL_COMMITTEE')

test('a county organiser who also administers the installation has at most 55 entries, each with its own name', () => {
  const groups = buildMenu(pagesOf('ORG_DEPARTMENT'), 'region').filter(({ icon }) => icon !== undefined)
  const names = groups.flatMap(({ entries }) => entries.map(({ title }) => title.zh))
  expect(names).toEqual([...new Set(names)])
  expect(names).toEqual(expect.arrayContaining(['组织生活督办', '党组织', '换届选举', '党费', '共建共驻', '初始化向导']))
  expect(new Set([...names, '通知公告', '表单管理']).size, names.join()).toBeLessThanOrEqual(55)
})

test('every page that a post is offered is in exactly one entry', () => {
  const audiences = [...partyOffices, ...counters, ...serviceManagers, ...departments, 'duty', 'editorial', 'talent', 'other'] as const
  for (const role of roleNames)
    for (const audience of audiences) {
      const offered = pagesOf(role).filter((id) => getPage(id).audiences?.includes(audience) ?? true)
      const entries = buildMenu(offered, audience).flatMap((group) => group.entries.filter(({ view }) => view === undefined))
      expect(entries.flatMap(({ pages }) => pages).sort(), `${role} ${audience}`).toEqual(offered.toSorted())
    }
})

test.each([
  ['周丽萍', '/classes', '/training', '?kind=training-class&new=yes'],
  ['罗小琴', '/registers', '/stock', '?register=stock&q=a'],
])('for %s, %s redirects to %s and keeps %s', async (user, former, path, search) => {
  await render(`/console${former}${search}`, user)
  await expect.poll(() => location.pathname + location.search).toBe(`/console${path}${search}`)
})

test('Ctrl-K finds a tab, whose filter then narrows the list', async () => {
  await render('/console', '王海燕')
  await expect.poll(() => textsOf('.rail')).toHaveLength(1)
  pressKey('k', { ctrlKey: true })
  await expect.poll(() => textsOf('.find input')).toHaveLength(1)
  const input = document.querySelector('.find input') ?? expect.unreachable()
  fireEvent.change(input, { target: { value: '设备运维' } })
  fireEvent.keyDown(input, { key: 'Enter' })
  const filter = await screen.findByLabelText<HTMLSelectElement>('按类别筛选')
  const { value, text } = filter.options[1] ?? expect.unreachable()
  fireEvent.change(filter, { target: { value } })
  await expect.poll(() => [...new Set(textsOf('tbody td:nth-child(2)'))].filter(Boolean)).toEqual([text])
})

test('admissions are filtered on the server', async () => {
  const api = await signInApi('王海燕', 'ORG_DEPARTMENT')
  const params = { organisationId: (await api.call(me)).posts.find(({ role }) => role === 'ORG_DEPARTMENT')?.organisationId ?? '' }
  const admissions = async (query: object) => (await api.call(listAdmissions, { params, query })).items
  const all = await admissions({})
  const { name, state } = all[0] ?? expect.unreachable()
  expect(await admissions({ state })).toEqual(all.filter((row) => row.state === state))
  expect(await admissions({ q: name })).toEqual(all.filter((row) => row.name.includes(name)))
})
