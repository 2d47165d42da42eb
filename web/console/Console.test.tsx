/** Variations of the console's stories that need no layout, colours or offline storage. */
import { fireEvent, screen, within } from '@testing-library/dom'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import * as cases from '#contract/core/cases'
import { listMembers } from '#contract/directory/members'
import { listDuties } from '#contract/party-life/duties'
import { putKit } from '#contract/party-life/plans'
import { putPack } from '#contract/party-life/study'
import { demoId } from '#modules/directory/organisations'
import { addDays, dayOf } from '#rules'
import texts from '../shared/i18n/zh/console.json'
import { click, fill, press, pressKey, setUpPages, textsOf } from '../test/renderPages.tsx'
import { Console } from './Console.tsx'
import { features } from './features.ts'
import { registerFeatures } from './ui/navigation.ts'

registerFeatures(features)
const { render, refetch, signInApi } = setUpPages(<Console />, { console: texts })

const findElement = async (selector: string, text: string | RegExp = '') => {
  const find = () => [...document.querySelectorAll<HTMLElement>(selector)].find(({ textContent }) => textContent.match(text) !== null)
  await expect.poll(find, { message: `${selector} ${text}` }).toBeDefined()
  return find() ?? expect.unreachable()
}

describe('a card of the front page', () => {
  test.each([
    ['杨志强', 'services', '/console/services-overview'],
    ['杨志强', 'cadres', '/console/cadres'],
    ['杨志强', 'servants', '/console/civil-service'],
    ['杨志强', 'party', `/console/o/${demoId('committee', '532530000000')}/overview`],
  ])('leads %s to the first page of %s', async (user, area, path) => {
    await render(`/console/areas/${area}`, user)
    await expect.poll(() => location.pathname).toBe(path)
  })

  test('says why a government post has no party pages', async () => {
    await render('/console/areas/party', '马成林')
    await expect.poll(() => textsOf('main').join()).toContain('当前岗位无权查看')
  })
})

describe('Ctrl-K', () => {
  async function search(query: string) {
    await findElement('.rail')
    pressKey('k', { ctrlKey: true })
    const input = await findElement('.find input')
    fireEvent.change(input, { target: { value: query } })
    return input
  }

  test('finds the five centres and four modules by name', async () => {
    await render('/console', '王海燕')
    for (const name of '大数据中心 调度指挥中心 制播运维中心 培训中心 展示体验中心 基层党建 干部管理 公务员管理 人才工作'.split(' ')) {
      fireEvent.keyDown(await search(name), { key: 'Enter' })
      const group = await findElement('.rail li', name)
      await expect.poll(() => group.querySelectorAll('a[aria-current]').length, { message: name }).toBe(1)
      await expect.poll(() => textsOf('.find')).toEqual([])
    }
  })

  test('finds members by pinyin, gatherings by their title, and pages by their initials', async () => {
    await render('/console', '周丽萍')
    const open = async (query: string, found: string | RegExp) => {
      await search(query)
      await click(await findElement('.find-goals [role=option]', found))
      await expect.poll(() => textsOf('.find')).toEqual([])
    }
    await open('panwenliang', '盘文亮')
    await findElement('.member-name', '盘文亮')
    // Skip the page 三会一课与主题党日, which matches too.
    await open('主题党日', /^(?!.*三会一课与).*主题党日/)
    await findElement('.gathering-head')
    await open('tzwj', '党组织设置与调整')
    await expect.poll(() => textsOf('.tabs a[aria-current]')).toEqual(['党组织设置与调整'])
  })
})

test('a user who is not an auditor has no audit page', async () => {
  await render('/console/audit', '何明辉')
  expect(await screen.findAllByText(/本岗位不查看业务数据/)).toHaveLength(1)
})

test('the posts page finds agencies as well as party organisations', async () => {
  await render('/console/posts', '孙静')
  const input = await screen.findByRole('combobox', { name: '党组织' })
  fireEvent.change(input, { target: { value: '红河州残疾' } })
  await findElement('.ant-select-item-option-active', '红河州残疾人联合会')
  fireEvent.keyDown(input, { key: 'Enter', keyCode: 13, which: 13 })
  await screen.findByText(/红河州残疾人联合会暂无在岗人员/)
  expect(screen.getByRole<HTMLButtonElement>('button', { name: '授予岗位' }).disabled).toBe(false)
})

describe('concurrent edits', () => {
  const tomorrow = addDays(dayOf(new Date()), 1)

  const township = demoId('committee', '532530102000')

  /** Edits a record's title while `change` saves its second version, and then merges both. @returns the conflict's rows */
  async function editConcurrently(path: string, change: () => Promise<{ version: number }>) {
    await render(`/console/o/${township}/${path}`, '周丽萍')
    await press('修改')
    await fill(/^(主题|标题)$/, '另一个名字')
    expect(await change()).toMatchObject({ version: 2 })
    await refetch()
    const form = await findElement('.member-form')
    const save = () => fireEvent.keyDown(form, { key: 's', ctrlKey: true })
    save()
    const rows = (await within(form).findAllByRole('row')).map(({ textContent }) => textContent)
    await press('合并，继续编辑')
    await expect.poll(() => form.textContent).not.toContain('已被他人修改')
    save()
    await expect.poll(() => form.isConnected).toBe(false)
    return rows
  }

  test('the theme-day kit form shows a concurrent change', async () => {
    const admin = await signInApi('周丽萍', 'COMMITTEE_ADMIN')
    const params = { organisationId: township, kitId: crypto.randomUUID() }
    const body = { month: tomorrow.slice(0, 7), title: '清洁家园', task: '扫水源地' }
    await admin.call(putKit, { params, body })
    const change = () => admin.call(putKit, { params, body: { ...body, task: '扫村口', version: 1 } })
    expect(await editConcurrently(`year?kit=${params.kitId}`, change)).toContainEqual(expect.stringMatching(/扫村口/))
  })

  test('the study pack form shows a concurrent change', async () => {
    const admin = await signInApi('周丽萍', 'COMMITTEE_ADMIN')
    const params = { organisationId: township, packId: crypto.randomUUID() }
    const part = { id: crypto.randomUUID(), kind: 'ARTICLE' as const, title: '第一课', text: '看天' }
    const body = { title: '巡边', summary: '路上听', minutes: 30, expiresOn: null, parts: [part] }
    await admin.call(putPack, { params, body })
    const change = () => admin.call(putPack, { params, body: { ...body, parts: [{ ...part, text: '看人' }], version: 1 } })
    expect(await editConcurrently(`study?pack=${params.packId}`, change)).toContainEqual(expect.stringMatching(/^内容.*看人/s))
  })

  test('a case form reports a conflict when two users edit the same entry', async () => {
    const recorder = await signInApi('白云芬', 'RECORDER')
    const params = { organisationId: demoId('branch', '隔界村'), caseId: crypto.randomUUID() }
    const owner = { memberId: recorder.memberId, name: '白云芬' }
    const answers = { year: tomorrow.slice(0, 4), problem: '排班表贴出晚', measure: '每月25日前贴出', owner, dueOn: tomorrow }
    await recorder.call(cases.openCase, { params, body: { procedure: 'rectification', version: 1, answers } })
    await render(`/console/cases?view=all&case=${params.caseId}`, '李阿普')
    const findProblem = async () =>
      within(await screen.findByRole('form', { name: '修改' })).getAllByRole<HTMLInputElement>('textbox')[0] ?? expect.unreachable()
    await press('修改')
    fireEvent.change(await findProblem(), { target: { value: '排班表没有贴出' } })
    const body = { step: 'change', answers: { ...answers, measure: '每周一贴出' }, seen: 1 }
    await recorder.call(cases.takeStep, { params: { ...params, entryId: crypto.randomUUID() }, body })
    await refetch()
    await press('修改')
    await findElement('[role=alert]', '已被他人修改')
    await screen.findAllByText(/每周一贴出/)
    expect((await findProblem()).value).toBe('排班表没有贴出')
    await press('取消')
    // A draft based on the old answers is not restored over the new ones.
    await press('修改')
    expect((await findProblem()).value).toBe('排班表贴出晚')
  })
})

describe('导出 of a list', () => {
  /** Opens a list whose first page has two rows, and presses 导出. @param laterPage answers in place of the server, after the first page */
  async function startExport(path: string, laterPage?: (signal: AbortSignal) => Promise<Response>, user = '周丽萍') {
    const files: File[] = []
    const spies = [
      vi.spyOn(URL, 'createObjectURL').mockImplementation((file) => `blob:${files.push(file as File)}`),
      vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue(),
    ]
    onTestFinished(() => spies.forEach((spy) => spy.mockRestore()))
    await render(path, user)
    const send = fetch
    vi.stubGlobal('fetch', (url: string, init: RequestInit) =>
      url.includes('cursor=')
        ? (laterPage?.(init.signal as AbortSignal) ?? send(url, init))
        : send(url.replace(/limit=(100|50)\b/, 'limit=2'), init),
    )
    await findElement('.rows-more', '加载更多')
    await click(await findElement('.list-toolbar button', /^导出$/))
    return files
  }
  async function readRows(files: File[]) {
    await expect.poll(() => files).toHaveLength(1)
    return ((await files[0]?.text()) ?? '').trim().split('\r\n').slice(1)
  }
  async function findTownship() {
    const person = await signInApi('周丽萍', 'COMMITTEE_ADMIN')
    const organisationId = demoId('committee', '532530102000')
    return { person, params: { organisationId }, women: `/console/o/${organisationId}/members?gender=2` }
  }

  test('saves all filtered rows as the page words them, also those not loaded', async () => {
    const { person, params, women } = await findTownship()
    const { items } = await person.call(listMembers, { params, query: { gender: '2', limit: 200 } })
    const rows = await readRows(await startExport(women))
    expect(rows).toEqual(items.map(({ name }) => expect.stringMatching(`^"${name}",.*"女"`)))
    expect(textsOf('tr[data-id]')).toHaveLength(2)
  })

  test('applies a keyword and the page’s own filter to the rows not loaded', async () => {
    const { person, params } = await findTownship()
    const keyword = '隔界村'
    const { items } = await person.call(listDuties, { params: { organisationId: demoId('branch', keyword) }, query: { limit: 200 } })
    const wanted = items.filter(({ state }) => state !== 'NOT_APPLICABLE')
    expect(wanted.length).toBeGreaterThan(2)
    const rows = await readRows(await startExport(`/console/o/${params.organisationId}/duties?view=all&keyword=${keyword}`))
    expect(rows).toEqual(wanted.map(() => expect.stringContaining(keyword)))
  })

  test('summarises a case that is not loaded, with its answers and ISO dates', async () => {
    const recorder = await signInApi('白云芬', 'RECORDER')
    const owner = { memberId: recorder.memberId, name: '白云芬' }
    const problems = ['路灯不亮', '水渠漏水', '围墙开裂']
    const dueOn = addDays(dayOf(new Date()), 1)
    for (const problem of problems) {
      const params = { organisationId: demoId('branch', '隔界村'), caseId: crypto.randomUUID() }
      const answers = { year: dayOf(new Date()).slice(0, 4), problem, measure: '维修', owner, dueOn }
      await recorder.call(cases.openCase, { params, body: { procedure: 'rectification', version: 1, answers } })
    }
    const rows = await readRows(await startExport('/console/cases?view=all', undefined, '李阿普'))
    expect(problems.map((problem) => rows.find((row) => row.includes(problem)))).toEqual(problems.map(() => expect.stringContaining(dueOn)))
  })

  test('past the read quota keeps what was read, and marks the file as incomplete', async () => {
    const problem = { code: 'TOO_MANY_ATTEMPTS', status: 429, title: '今日查阅人数已达上限' }
    const files = await startExport((await findTownship()).women, async () => Response.json(problem, { status: 429 }))
    expect((await readRows(files)).slice(2)).toEqual(['"导出不完整，仅含前 2 条记录。今日查阅人数已达上限"'])
    expect(files[0]?.name).toMatch(/-不完整\.csv$/)
  })

  test('shows its progress and can be cancelled', async () => {
    const hang = (signal: AbortSignal) =>
      new Promise<Response>((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
    const files = await startExport((await findTownship()).women, hang)
    await click(await findElement('.list-toolbar button', '取消导出（已读取 2 条）'))
    await screen.findByText('已取消导出')
    expect(files).toEqual([])
  })
})

test('a link that names a procedure lists only its cases', async () => {
  const recorder = await signInApi('白云芬', 'RECORDER')
  const params = { organisationId: demoId('branch', '隔界村'), caseId: crypto.randomUUID() }
  const owner = { memberId: recorder.memberId, name: '白云芬' }
  const answers = {
    year: dayOf(new Date()).slice(0, 4),
    problem: '公示栏破损',
    measure: '更换',
    owner,
    dueOn: addDays(dayOf(new Date()), 1),
  }
  const { number } = await recorder.call(cases.openCase, { params, body: { procedure: 'rectification', version: 1, answers } })
  await render('/console/cases?kind=platform-feedback&view=all', '李阿普')
  await findElement('p.quiet', '暂无办件')
  expect(textsOf('tbody tr')).toEqual([])
  await click(await screen.findByRole('link', { name: texts.cases.allKinds }))
  await findElement('tr', cases.numberInParts(number))
})
