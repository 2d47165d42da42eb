/** A field worker sends a result while the page's reads hang. */
import { screen } from '@testing-library/dom'
import { expect, test, vi } from 'vitest'
import { navigate } from 'wouter/use-browser-location'
import { me } from '#contract/portal/identity'
import { submitTestReport } from '../../../../server/test/drivers/reporting.ts'
import { deskOf } from '../../../../server/test/fixtures/offices.ts'
import mobile from '../../../shared/i18n/zh/mobile.json'
import { fill, press, setUpPages, textsOf, waitForLoaded } from '../../../test/renderPages.tsx'
import { features } from '../../features.ts'
import { Mobile } from '../../Mobile.tsx'
import { registerMenus } from '../../ui/menu.ts'

registerMenus(features)
const { render, signInApi } = setUpPages(<Mobile />, { mobile })

async function assignReport(): Promise<string> {
  const centre = await signInApi('起晓燕', 'CASE_OFFICER')
  const { id } = await submitTestReport(centre)
  const organisationId = (await centre.call(me)).posts.find((post) => post.id === centre.postId)?.organisationId ?? ''
  await deskOf(centre, organisationId).take(id, 'dispatch', { category: 'E0102', ownership: 'PUBLIC' })
  return id
}

test('a sent result hides the form at once, and replaces the reads that hang', async () => {
  const caseId = await assignReport()
  await render('/', '罗有才')
  await waitForLoaded()
  // The map's module needs it to load.
  vi.stubGlobal('Path2D', Object)
  const connected = fetch
  const reads: { signal: RequestInit['signal']; answer: () => void }[] = []
  vi.stubGlobal('fetch', async (path: string, init: RequestInit) => {
    if (path.endsWith(`/reports/${caseId}`)) await new Promise<void>((answer) => reads.push({ signal: init.signal, answer }))
    return connected(path, init)
  })
  navigate(`/reports/${caseId}`)
  await fill(/办理结果/, '已经清运。')
  await press('提交结果')

  await screen.findByRole('heading', { name: '已提交' })
  expect(screen.queryByLabelText(/办理结果/)).toBeNull()
  // Its timeout would show 网络未连接 on a line that works.
  await expect.poll(() => reads[0]?.signal?.aborted, { timeout: 5000 }).toBe(true)

  vi.stubGlobal('fetch', connected)
  for (const { answer } of reads) answer()
  await expect.poll(() => textsOf('[data-report-state=FIXED]')).toHaveLength(1)
  expect(screen.queryByRole('heading', { name: '已提交' })).toBeNull()
})
