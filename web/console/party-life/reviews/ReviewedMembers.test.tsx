/** Two officers enter the votes of one review at the same time. */
import { expect, test } from 'vitest'
import { getReview, listReviews, openRatings, putPreparation, putReview, putTallies } from '#contract/party-life/reviews'
import { demoId } from '#modules/directory/organisations'
import { dayOf } from '#rules'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'
import { noVotes } from './review.ts'

registerFeatures(features)
const { render, refetch, signInApi } = setUpPages(<Console />, { console: texts })

async function openReview() {
  const secretary = await signInApi('李阿普', 'BRANCH_SECRETARY')
  const organisationId = demoId('branch', '隔界村')
  const params = { organisationId, year: String(new Date().getFullYear()) }
  const { items } = await secretary.call(listReviews, { params: { organisationId } })
  if (!items.some(({ year }) => year === params.year)) await secretary.call(putReview, { params, body: {} })
  const { state, version } = await secretary.call(getReview, { params })
  if (state === 'PREPARING') await secretary.call(openRatings, { params, body: { version } })
  const { people, massVoters } = await secretary.call(getReview, { params })
  const [mine, theirs] = people.filter(({ name }) => !['李阿普', '白云芬'].includes(name))
  const paperOf = async (id?: string) => (await secretary.call(getReview, { params })).people.find(({ memberId }) => memberId === id)?.paper
  return { secretary, organisationId, params, massVoters, mine, theirs, paperOf }
}

test('votes that a colleague has entered for another member are shown and kept', async () => {
  const { secretary, organisationId, params, massVoters, mine, theirs, paperOf } = await openReview()
  await render(`/console/o/${organisationId}/reviews`, '白云芬')
  await press('互评纸质票')
  await fill(`${mine?.name} 互评纸质票 优秀`, '2')
  const rows = [{ memberId: theirs?.memberId ?? '', paper: { ...noVotes(), QUALIFIED: 3 }, masses: noVotes() }]
  await secretary.call(putTallies, { params, body: { massVoters, rows } })
  await refetch()
  await press(/保存票数/)
  await expect.poll(() => textsOf('.conflict tbody tr')).toEqual([`${theirs?.name} 互评纸质票未修改优秀 0\n合格 3\n基本合格 0\n不合格 0`])
  await press('合并，继续编辑')
  await press(/保存票数/)

  await expect.poll(() => paperOf(mine?.memberId)).toMatchObject({ EXCELLENT: 2 })
  expect(await paperOf(theirs?.memberId)).toMatchObject({ QUALIFIED: 3 })
})

test('a tick in the preparation list does not stop the votes from being saved', async () => {
  const { secretary, organisationId, params, mine, paperOf } = await openReview()
  await render(`/console/o/${organisationId}/reviews`, '白云芬')
  await press('互评纸质票')
  await fill(`${mine?.name} 互评纸质票 优秀`, '1')
  const before = await secretary.call(getReview, { params })
  const after = await secretary.call(putPreparation, { params, body: { step: 'STUDY', doneOn: dayOf(new Date()), note: '集中学习' } })
  expect(after.version).toBeGreaterThan(before.version)
  await press(/保存票数/)
  await expect.poll(() => paperOf(mine?.memberId)).toMatchObject({ EXCELLENT: 1 })
})
