/** Correcting a reply on the phone after a colleague has changed it. */
import { screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { getReply, putReply } from '#contract/administration/forms'
import { demoId } from '#modules/directory/organisations'
import type { DesignField } from '#procedures'
import { designOf, publish, replyTo } from '../../../../server/test/drivers/forms.ts'
import { deskOf } from '../../../../server/test/fixtures/offices.ts'
import mobile from '../../../shared/i18n/zh/mobile.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../../ui/menu.ts'

registerMenus(features)
const { render, signInApi } = setUpPages(<Mobile />, { mobile })

const textField = (key: string, label: string): DesignField => ({ key, label, type: 'TEXT', required: true })

test.each([
  ['保留我的版本', '我写的'],
  ['采用最新版本', '同事写的'],
])('%s decides only the field that both changed', async (choice, note) => {
  const person = await signInApi('李阿普', 'BRANCH_SECRETARY')
  const fields = [textField('place', '地点'), textField('contact', '联系人'), textField('note', '备注')]
  const { id } = await publish(deskOf(person, demoId('branch', '隔界村')), designOf({ audience: 'ANYONE', fields }))
  const { params, body } = replyTo(id, { place: '村口', contact: '甲', note: '无' })
  const { revision } = await person.call(putReply, { params, body })
  await render(`/forms/replies/${params.replyId}`, '李阿普')
  await press('修改后重新提交')
  await fill('地点', '活动室')
  await fill('备注', '我写的')
  await person.call(putReply, { params, body: { ...body, revision, answers: { place: '村口', contact: '乙', note: '同事写的' } } })
  await press('提交')
  await expect.poll(() => textsOf('.conflict tbody tr')).toEqual(['联系人未修改乙', '备注我写的同事写的'])
  await press(choice)
  await screen.findByDisplayValue('乙')
  await press('提交')
  await expect.poll(async () => (await person.call(getReply, { params })).answers).toEqual({ place: '活动室', contact: '乙', note })
})

test('a number field shows the colleague’s value after a merge', async () => {
  const person = await signInApi('李阿普', 'BRANCH_SECRETARY')
  const fields: DesignField[] = [textField('place', '地点'), { key: 'seats', label: '座位', type: 'NUMBER', required: true }]
  const { id } = await publish(deskOf(person, demoId('branch', '隔界村')), designOf({ audience: 'ANYONE', fields }))
  const { params, body } = replyTo(id, { place: '村口', seats: 44 })
  const { revision } = await person.call(putReply, { params, body })
  await render(`/forms/replies/${params.replyId}`, '李阿普')
  await press('修改后重新提交')
  await fill('地点', '活动室')
  await fill('座位', '44.')
  await screen.findByDisplayValue('44.')
  await person.call(putReply, { params, body: { ...body, revision, answers: { place: '村口', seats: 55 } } })
  await press('提交')
  await press('合并，继续编辑')
  expect(await screen.findByDisplayValue('55')).toBeDefined()
})
