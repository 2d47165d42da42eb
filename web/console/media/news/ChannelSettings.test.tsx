/** Two editors change the channels of one organisation at the same time. */
import { screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { listOwnChannels, putOwnChannels } from '#contract/media/newsEditing'
import { me } from '#contract/portal/identity'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'
import { newsPath } from './paths.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

test('my new channel is merged with the channels that a colleague has added and hidden', async () => {
  const colleague = await signInApi('罗晓雯', 'EDITOR')
  const { posts } = await colleague.call(me)
  const params = { organisationId: posts.find(({ role }) => role === 'EDITOR')?.organisationId ?? '' }
  const first = { id: crypto.randomUUID(), name: '乡村振兴', isHidden: false }
  await colleague.call(putOwnChannels, { params, body: { channels: [first] } })
  await render(`/console${newsPath}?tab=channels`, '罗晓雯')
  await press('新增栏目')
  await fill('第 2 个栏目名称', '我的栏目')
  const added = { id: crypto.randomUUID(), name: '同事栏目', isHidden: false }
  await colleague.call(putOwnChannels, { params, body: { channels: [{ ...first, isHidden: true }, added] } })
  await press(/^保\s?存$/)
  await expect.poll(() => textsOf('.conflict td:last-child')).toEqual(['乡村振兴 · 停用', '同事栏目'])
  await press('合并，继续编辑')
  await screen.findByDisplayValue('同事栏目')
  await press(/保\s?存$/)

  const readOwn = async () => (await colleague.call(listOwnChannels, { params })).items.filter(({ isBuiltIn }) => !isBuiltIn)
  await expect
    .poll(readOwn)
    .toMatchObject([{ name: { zh: '乡村振兴' }, isHidden: true }, { name: { zh: '同事栏目' } }, { name: { zh: '我的栏目' } }])
})
