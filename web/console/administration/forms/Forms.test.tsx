/** Reworded fields and edit conflicts in the console's form pages. */
import { screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { getForm, getReply, putReply } from '#contract/administration/forms'
import type { FormDesign } from '#procedures'
import { designOf, publish, replyTo, saveDraft, visitsField } from '../../../../server/test/drivers/forms.ts'
import { type Desk, deskOf } from '../../../../server/test/fixtures/offices.ts'
import { demoId } from '#modules/directory/organisations'
import texts from '../../../shared/i18n/zh/console.json'
import { click, fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

const user = '李阿普'
const signInOffice = async (): Promise<Desk> => deskOf(await signInApi(user, 'BRANCH_SECRETARY'), demoId('branch', '隔界村'))

const designIn = (money: string, area: string): FormDesign =>
  designOf({
    audience: 'ANYONE',
    repeatable: true,
    fields: [
      { key: 'amount', type: 'NUMBER', label: `金额（${money}）`, required: false },
      { key: 'area', type: 'NUMBER', label: '面积', hint: area, required: false },
    ],
  })

test('publishing shows the old and the new words of each reworded field', async () => {
  const office = await signInOffice()
  const { id } = await publish(office, designIn('元', '亩'))
  await saveDraft(office, designIn('万元', '公顷'), id)
  await render(`/console/forms?design=${id}`, user)
  await press('发布表单')
  await expect.poll(() => textsOf('section.inset label')).toEqual(['“金额（元）”改为“金额（万元）”', '“面积（亩）”改为“面积（公顷）”'])
})

test('the reply list and the reply show an earlier answer with the words that it answered', async () => {
  const office = await signInOffice()
  const { id } = await publish(office, designIn('元', '亩'))
  await office.person.call(putReply, replyTo(id, { amount: 500, area: 30 }))
  await publish(office, designIn('万元', '公顷'), { formId: id })
  await office.person.call(putReply, replyTo(id, { amount: 2 }, { version: 2 }))
  await render(`/console/forms?form=${id}&tab=replies`, user)
  const earlier = await screen.findByText('500（旧版本：金额（元））')
  expect(textsOf('th')).toEqual(expect.arrayContaining(['金额（万元）', '面积（公顷）']))
  expect(textsOf('td')).toEqual(expect.arrayContaining(['2', '30（旧版本：面积（亩））']))
  await click(earlier)
  await expect.poll(() => textsOf('[data-print=part] dl > div')).toEqual(['金额（元）500', '面积（亩）30'])
})

test('a correction is merged with the one that a colleague sent meanwhile', async () => {
  const office = await signInOffice()
  const { id } = await publish(office, designIn('元', '亩'))
  const { params, body } = replyTo(id, { amount: 1, area: 1 })
  const { revision } = await office.person.call(putReply, { params, body })
  await render(`/console/forms?view=sent&reply=${params.replyId}`, user)
  await press('修改后重新提交')
  await fill(/金额/, '2')
  await office.person.call(putReply, { params, body: { ...body, revision, answers: { amount: 1, area: 3 } } })
  await press(/^(loading ?)?提 ?交$/)
  await expect.poll(() => textsOf('.conflict tbody tr')).toEqual(['面积未修改3'])
  await press('合并，继续编辑')
  await press(/^(loading ?)?提 ?交$/)
  await expect.poll(async () => (await office.person.call(getReply, { params })).answers).toEqual({ amount: 2, area: 3 })
})

test('a correction names the answers that it empties because their meaning changed', async () => {
  const office = await signInOffice()
  const { id } = await publish(office, designIn('元', '亩'))
  const reply = await office.person.call(putReply, replyTo(id, { amount: 500, area: 30 }))
  await publish(office, designIn('万元', '亩'), { formId: id })
  await render(`/console/forms?view=sent&reply=${reply.id}`, user)
  await press('修改后重新提交')
  await expect.poll(() => textsOf('[data-print=part] .note p').at(-1)).toBe('以下字段或其选项、表格列的含义已变，请重新填写：金额（万元）')
})

test('the designer shows a colleague’s changes and merges them by field', async () => {
  const office = await signInOffice()
  const first = designIn('元', '亩')
  const { params } = await saveDraft(office, first)
  await render(`/console/forms?design=${params.formId}`, user)
  await fill('表单名称', '我的名称')
  await click(await screen.findByRole('button', { name: /面积/ }))
  await fill('字段名称', '耕地面积')
  const kept = first.fields.slice(1)
  await saveDraft(office, { ...first, description: '同事的说明', fields: [...kept, visitsField] }, params.formId)
  await press(/保存草稿/)
  await expect.poll(() => textsOf('.conflict tbody td:last-child')).toEqual(['同事的说明', '已删除', '走访户数（数字、必填、允许小数）'])
  expect(textsOf('.conflict tbody th').join()).toContain('金额（元）')
  await press('合并，继续编辑')
  await press(/保存草稿/)
  await screen.findByText('草稿已保存')
  expect((await office.person.call(getForm, { params })).design).toEqual({
    ...first,
    title: '我的名称',
    description: '同事的说明',
    fields: [{ ...kept[0], label: '耕地面积' }, visitsField],
  })
})
