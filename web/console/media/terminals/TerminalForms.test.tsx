import { screen } from '@testing-library/dom'
import { expect, test, vi } from 'vitest'
import { listTerminals, requestPairingCode } from '#contract/media/terminals'
import { me } from '#contract/portal/identity'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, press, setUpPages } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

test('a name that is edited after a lost response to the pairing is saved', async () => {
  const officer = await signInApi('周丽萍', 'COMMITTEE_ADMIN')
  const organisationId = (await officer.call(me)).posts.find(({ id }) => id === officer.postId)?.organisationId ?? ''
  const { code } = await officer.call(requestPairingCode, { secret: 'a'.repeat(64) })
  await render(`/console/o/${organisationId}/terminals?new=yes`, '周丽萍')
  await fill('配对码', code ?? '')
  await fill('终端名称', '一楼电视')
  const connected = fetch
  vi.stubGlobal('fetch', async (path: string, init: RequestInit) => {
    const response = await connected(path, init)
    if (init.method === 'POST') throw new TypeError('the response was lost')
    return response
  })
  await press(/绑\s?定$/)
  await screen.findByRole('alert')

  vi.stubGlobal('fetch', connected)
  await fill('终端名称', '二楼电视')
  await press(/绑\s?定$/)
  await screen.findByText('终端已绑定')
  const { items } = await officer.call(listTerminals, { params: { organisationId } })
  expect(items.map(({ name }) => name).filter((name) => name.endsWith('楼电视'))).toEqual(['二楼电视'])
})
