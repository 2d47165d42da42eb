/** The case page shows the offline commands that the server has rejected. */
import { screen } from '@testing-library/dom'
import { expect, onTestFinished, test } from 'vitest'
import { moveMyCase, openMyCase } from '#contract/core/cases'
import type { Operation } from '#contract/operation'
import { addDays, dayOf } from '#rules'
import mobile from '../../../shared/i18n/zh/mobile.json'
import type { CommandNotice } from '../../../shared/offline/syncProtocol.ts'
import { setSyncState } from '../../../shared/offline/syncState.ts'
import { click, setUpPages, textsOf, waitForLoaded } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../../ui/menu.ts'

registerMenus(features)
const { render, signInApi } = setUpPages(<Mobile />, { mobile })
const answers = { text: '每月巡护两次', dueOn: addDays(dayOf(new Date()), 10) }
const application = { procedure: 'promise', version: 1, answers }

function rejectionOf({ id: operation }: Operation, params: Record<string, string>, body: object, reason: string): CommandNotice {
  const [id, deviceAt] = [crypto.randomUUID(), new Date().toISOString()]
  const problem = { code: 'INVALID', status: 400, title: { zh: reason, en: reason }, fields: [] }
  return {
    act: { id, seq: 1, operation, params, body, postId: null, deviceAt, offsetMs: null },
    receipt: { actId: id, operation, outcome: 'REFUSED', deviceAt, receivedAt: deviceAt, said: null, problem },
  }
}

async function showCase(caseId: string, told: CommandNotice[]): Promise<void> {
  await render(`/cases/${caseId}`, '盘文亮')
  await waitForLoaded()
  setSyncState({ told })
  onTestFinished(() => setSyncState({ told: [] }))
}

test('a rejected application shows its reason and links to its form', async () => {
  const caseId = crypto.randomUUID()
  await showCase(caseId, [rejectionOf(openMyCase, { caseId }, application, '期限已过')])
  await screen.findByText('期限已过')
  expect(screen.getByRole('link', { name: '修改后重新提交' }).getAttribute('href')).toBe('/services/promise/apply')
})

test('of two rejected steps, the later one is shown and fills the form', async () => {
  const caseId = crypto.randomUUID()
  await (await signInApi('盘文亮', 'MEMBER')).call(openMyCase, { params: { caseId }, body: application })
  const rejectChange = (text: string, reason: string): CommandNotice =>
    rejectionOf(moveMyCase, { caseId, entryId: crypto.randomUUID() }, { step: 'change', answers: { ...answers, text }, seen: 1 }, reason)
  await showCase(caseId, [rejectChange('每月巡护三次', '较早的原因'), rejectChange('每月巡护四次', '较晚的原因')])
  const retry = await screen.findByRole('link', { name: '修改后重新提交' })
  expect(textsOf('.card[role=alert] p')).toEqual(['较晚的原因'])
  await click(retry)
  await screen.findByDisplayValue('每月巡护四次')
})
