import { screen } from '@testing-library/dom'
import { expect, test } from 'vitest'
import { demoId } from '#modules/directory/organisations'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render } = setUpPages(<Console />, { console: texts })

test('the group form keeps its draft when the pane closes, and shows an error at its field', async () => {
  const path = `/console/o/${demoId('branch', '隔界村')}/members`
  await render(`${path}?groups=1`, '李阿普')
  await press('设立党小组')
  await fill('名称', '茶山党小组')

  history.pushState(null, '', path)
  await expect.poll(() => screen.queryByLabelText('名称')).toBeNull()
  await press('党小组')
  await press('设立党小组')
  const name = await screen.findByLabelText<HTMLInputElement>('名称')
  expect(name.value).toBe('茶山党小组')

  await fill('名称', '')
  await press(/^保\s?存$/)
  await expect.poll(() => name.getAttribute('aria-invalid')).toBe('true')
  await expect.poll(() => textsOf('.field [role=alert]')).toHaveLength(1)
})
