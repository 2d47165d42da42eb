import { randomUUID } from 'node:crypto'
import { expect, test } from 'vitest'
import { uploadForm } from '#contract/data/reporting'
import texts from '../../../shared/i18n/zh/console.json'
import { fill, press, setUpPages, textsOf } from '../../../test/renderPages.tsx'
import { Console } from '../../Console.tsx'
import { features } from '../../features.ts'
import { registerFeatures } from '../../ui/navigation.ts'

registerFeatures(features)
const { render, signInApi } = setUpPages(<Console />, { console: texts })

test('a doubtful unit of measure and an unknown row are corrected in the preview of a form', async () => {
  const officer = await signInApi('杨志强', 'ORG_DEPARTMENT')
  const body = Buffer.from('单位：人、万人,\n乡镇,党员数\n金水河,\n某农场,\n')
  const { id } = await officer.call(uploadForm, { params: { formId: randomUUID() }, query: { name: '表.csv' }, body })
  await render(`/console/report-forms?form=${id}`, '杨志强')
  const notices = () => textsOf('.form-notices li').join()
  await expect.poll(notices).toMatch(/某农场.*多个可能的计量单位/)

  await press('B 党员数')
  await fill(/^计量单位/, 'ONE')
  await expect.poll(() => textsOf('.form-pane tr')).toContainEqual(expect.stringMatching(/^金水河\d+$/))
  await expect.poll(() => textsOf('fieldset[disabled]')).toEqual([])
  await press('某农场')
  await fill(/^对应单位/, 'none')
  await expect.poll(notices).not.toMatch(/某农场|计量单位/)
})
