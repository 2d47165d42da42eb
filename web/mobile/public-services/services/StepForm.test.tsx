/** A member edits a pledge while another session changes it. */
import { expect, test } from 'vitest'
import { getMyCase, moveMyCase, openMyCase } from '#contract/core/cases'
import { addDays, dayOf } from '#rules'
import mobile from '../../../shared/i18n/zh/mobile.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../../ui/menu.ts'

registerMenus(features)
const { render, refetch, signInApi } = setUpPages(<Mobile />, { mobile })
const [text, dueOn, laterDueOn] = ['每月巡护两次', addDays(dayOf(new Date()), 10), addDays(dayOf(new Date()), 20)]

async function openPledge() {
  const member = await signInApi('盘文亮', 'MEMBER')
  const caseId = crypto.randomUUID()
  await member.call(openMyCase, { params: { caseId }, body: { procedure: 'promise', version: 1, answers: { text, dueOn } } })
  return {
    path: `/cases/${caseId}?step=change`,
    take: (step: string, answers: Record<string, string>, checkSeen?: boolean) =>
      member.call(moveMyCase, { params: { caseId, entryId: crypto.randomUUID() }, body: { step, answers, seen: 1, checkSeen } }),
    lastAnswers: async () => (await member.call(getMyCase, { params: { caseId } })).entries.at(-1)?.answers,
  }
}

test('a date that another session has changed is shown and kept with the typed text', async () => {
  const { path, take, lastAnswers } = await openPledge()
  await render(path, '盘文亮')
  await fill('承诺事项', '每月巡护三次')
  await take('change', { text, dueOn: laterDueOn })
  await refetch()
  await press('提交')
  await expect.poll(() => textsOf('.conflict tbody th')).toEqual(['完成期限'])
  await press('合并，继续编辑')
  await expect.poll(() => textsOf('.conflict')).toEqual([])
  await press('提交')
  await expect.poll(lastAnswers).toEqual({ text: '每月巡护三次', dueOn: laterDueOn })
})

test('a progress note is no conflict, and a program that does not ask for the check is not checked', async () => {
  const { take, lastAnswers } = await openPledge()
  await take('follow', { note: '已去一次' })
  await take('change', { text, dueOn: laterDueOn }, true)
  await take('change', { text: '每月巡护四次' })
  expect(await lastAnswers()).toEqual({ text: '每月巡护四次' })
})
