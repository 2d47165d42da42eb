import { screen } from '@testing-library/dom'
import { expect, test, vi } from 'vitest'
import { listWalls, requestWallCode } from '#contract/command/walls'
import texts from '../../../shared/i18n/zh/console.json'
import { click, fill, setUpPages } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

test('a name that is edited after a lost response to the pairing is saved', async () => {
  const officer = await signInApi('起晓燕', 'CASE_OFFICER')
  const { code } = await officer.call(requestWallCode, { secret: 'a'.repeat(64) })
  await render('/console/walls?new=yes', '起晓燕')
  await fill('配对码', code ?? '')
  await fill('大屏名称', '一楼大屏')
  const connected = fetch
  vi.stubGlobal('fetch', async (path: string, init: RequestInit) => {
    const response = await connected(path, init)
    if (init.method === 'POST') throw new TypeError('the response was lost')
    return response
  })
  const submit = () => click(document.querySelector('form [type=submit]') as Element)
  await submit()
  await screen.findByRole('alert')

  vi.stubGlobal('fetch', connected)
  await fill('大屏名称', '二楼大屏')
  await submit()
  const listNames = async () => (await officer.call(listWalls)).items.map(({ name }) => name).filter((name) => name.endsWith('楼大屏'))
  await expect.poll(listNames).toEqual(['二楼大屏'])
})
