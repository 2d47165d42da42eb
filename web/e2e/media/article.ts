/** An article goes from a Word file and pasted text through the editor and three reviews. */
import { randomUUID } from 'node:crypto'
import type { Page } from 'playwright-core'
import sharp from 'sharp'
import { expect } from 'vitest'
import type { getCase } from '#contract/core/cases'
import { documentFiles } from '#contract/media/document'
import type { getArticle } from '#contract/media/news'
import type { ReturnsOf } from '#contract/operation'
import { me } from '#contract/portal/identity'
import { holds } from '#contract/roles'
import { createDocx, paragraph, picture, table } from './docx.ts'
import { fillForm } from '../fillForm.ts'
import { callApi } from '../phone.ts'
import { checkPage, signInDevice, type TestSite } from '../testSite.ts'

const title = '隔界村汛期避险安排'

const createPng = (width: number, height: number) =>
  sharp({ create: { width, height, channels: 3, background: '#2f7d5b' } })
    .png()
    .toBuffer()

/** Lists as Word and WPS write them, and a picture that only the clipboard's RTF contains. */
const wordHtml = `<html><head><style>p.MsoNormal { margin: 0 }</style></head><body>
  <p class=MsoNormal style='mso-list:l0 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>1.<span>&nbsp;</span></span><![endif]>带好证件<o:p></o:p></p>
  <p class=MsoNormal style='mso-list:l0 level2 lfo1'><span style='mso-list:Ignore'>l</span>身份证</p>
  <p class=MsoNormal style='mso-list:l0 level1 lfo1'><span style='mso-list:Ignore'>2.</span>关闭电源</p>
  <p class=MsoNormal><o:p>&nbsp;</o:p></p>
  <p class=MsoNormal style='mso-list:l1 level1 lfo2'><span style='mso-list:Ignore'>三、</span>联系方式<img src="file:///C:/Temp/clip_image001.png"></p>`

/** WeChat's nested sections and late-loading picture, with scripts in several places. */
const hostileHtml = (
  origin: string,
) => `<section style="text-align: center"><section><span style="font-weight: 700">雨天不要过河</span></section>
  <section><img data-src="${origin}/outside.png" src="data:image/svg+xml,%3Csvg%3E" onerror="window.wasRun = true"></section></section>
  <script>window.wasRun = true</script><svg onload="window.wasRun = true"></svg><p style="display: none">隐藏文字</p>
  <p onclick="window.wasRun = true"><a href="javascript:window.wasRun = true">领取补贴</a>，<a href="${origin}/news">查看预警</a></p>`

/** Pastes at the end of the text. */
async function paste(page: Page, clipboard: Record<string, string>): Promise<void> {
  const text = page.getByRole('textbox', { name: '正文' })
  await text.locator('> p').last().click()
  await page.keyboard.press('Control+End')
  await page.keyboard.press('Enter')
  await text.evaluate((element, types) => {
    const clipboardData = new DataTransfer()
    for (const [type, data] of Object.entries(types)) clipboardData.setData(type, data)
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, clipboard)
}

async function approveThroughApi(site: TestSite, reviewer: string, caseId: string, step: string): Promise<void> {
  const device = await site.browser.newContext()
  const headers: Record<string, string> = { 'x-device-id': await signInDevice(device, site.url, reviewer), origin: site.url }
  const send = async (method: string, path: string, data?: object) =>
    (await device.request.fetch(`${site.url}/api${path}`, { method, headers, data, failOnStatusCode: true })).json()
  const post = ((await send('GET', me.path)) as ReturnsOf<typeof me>).posts.find(({ role }) => holds(role, 'take:case', true))
  headers['x-post'] = post?.id ?? ''
  const path = `/organisations/${post?.organisationId}/cases/${caseId}`
  const { entries } = (await send('GET', path)) as ReturnsOf<typeof getCase>
  await send('PUT', `${path}/steps/${randomUUID()}`, { step, answers: { verdict: 'PASS' }, seen: entries.length })
  await device.close()
}

/** Publishes a public article of 隔界村. Its id is also that of its case. */
export async function publishArticle(site: TestSite): Promise<{ id: string; title: string }> {
  const docx = createDocx(
    [
      paragraph(title, '<w:jc w:val="center"/>'),
      paragraph('转移路线', '<w:pStyle w:val="Heading1"/>'),
      paragraph('听到锣声后，沿村道向高处转移。'),
      picture('转移路线图', 'b="50000"'),
      table([['安置点'], ['一组', '村委会'], ['二组', '小学操场']]),
    ],
    await createPng(2400, 1800),
  )
  const writer = await site.openAs('白云芬', '/console/making', { size: 'console' })
  await writer.getByRole('button', { name: '新建资讯' }).click()
  const text = writer.getByRole('textbox', { name: '正文' })
  await writer.locator('input[accept^=".docx"]').setInputFiles({ name: '通知.docx', mimeType: 'application/octet-stream', buffer: docx })
  await text.getByRole('cell', { name: '小学操场' }).waitFor()
  expect(await writer.getByLabel('标题', { exact: true }).inputValue()).toBe(title)
  const id = new URL(writer.url()).searchParams.get('edit') ?? ''

  // Text and a picture that are pasted without a connection survive a closed tab.
  await writer.getByText('已自动保存').waitFor()
  await writer.route('**/api/**', (route) => route.abort())
  const rtf = String.raw`{\rtf1{\*\shppict{\pict\pngblip ${(await createPng(320, 120)).toString('hex')}}}{\nonshppict{\pict\wmetafile8 0100}}}`
  await paste(writer, { 'text/html': wordHtml, 'text/rtf': rtf })
  await writer.getByText('网络中断').waitFor()
  const editor = await writer.context().newPage()
  await writer.close()
  await editor.goto(`${site.url}/console/making`)
  await editor.getByRole('link', { name: '继续编辑' }).click()
  await editor.getByText('已恢复本机暂存的修改').waitFor()

  await paste(editor, { 'text/html': hostileHtml(site.url) })
  await editor.getByText('第 1 张图片（位于“雨天不要过河”之后）保存在其他网站').waitFor()
  await editor.getByText('领取补贴').click()
  expect(await editor.evaluate(() => 'wasRun' in window)).toBe(false)
  // Typing after a video in the middle of the text must not replace it.
  await editor.getByText('三、联系方式').click()
  await editor.keyboard.press('End')
  await editor.getByRole('button', { name: '音视频' }).click()
  await editor.getByRole('dialog').getByRole('button', { name: /^选择/ }).last().click()
  await editor.locator('.rich-text:focus .rich-attachment').waitFor()
  await editor.keyboard.insertText('请看视频')
  await editor.getByRole('button', { name: '使用正文首图' }).click()
  await editor.getByText('已自动保存').waitFor()
  await checkPage(editor, 'article-editor')
  await editor.getByRole('button', { name: '提交审核' }).click()
  await editor.locator('.beside-record').getByText('待初审').first().waitFor()

  const reviewer = await site.openAs('李阿普', `/console/making?kind=article&case=${id}`, { size: 'console' })
  const pane = reviewer.locator('.beside-record')
  await pane.getByRole('img', { name: '转移路线图' }).waitFor()
  await checkPage(reviewer, 'article-review')
  await pane.getByRole('button', { name: '初审初校' }).click()
  await fillForm(pane.locator('form'), { 审校意见: ['通过（导向、事实、保密、隐私、文字均无问题）'] })
  await pane.locator('form').getByRole('button', { name: '初审初校' }).click()
  await reviewer.getByText('操作成功：初审初校').waitFor()
  await approveThroughApi(site, '周丽萍', id, 'second')
  await approveThroughApi(site, '杨志强', id, 'final')

  const { document } = await callApi<ReturnsOf<typeof getArticle>>(reviewer, 'GET', `/news/articles/${id}`)
  const item = (words: string, ...more: object[]) => ({ content: [{ content: [{ text: words }] }, ...more] })
  expect(document.content.filter((block) => block.type !== 'paragraph' || block.content !== undefined)).toMatchObject([
    { type: 'heading', attrs: { level: 2 } },
    { type: 'paragraph' },
    { type: 'image', attrs: { alt: '转移路线图', width: 1600, height: 600 } },
    { type: 'table', content: [{ content: [{ attrs: { colspan: 2 } }] }, {}, {}] },
    { type: 'orderedList', content: [item('带好证件', { type: 'bulletList', content: [item('身份证')] }), item('关闭电源')] },
    { content: [{ text: '三、联系方式' }] },
    { type: 'media' },
    { content: [{ text: '请看视频' }] },
    { type: 'image', attrs: { width: 320 } },
    { attrs: { textAlign: 'center' }, content: [{ text: '雨天不要过河', marks: [{ type: 'bold' }] }] },
    { content: [{ text: '领取补贴，' }, { text: '查看预警', marks: [{ type: 'link' }] }] },
  ])
  expect(JSON.stringify(document)).not.toMatch(/javascript|wasRun/)
  expect(documentFiles(document)).toHaveLength(2)
  await Promise.all([editor, reviewer].map((page) => page.context().close()))
  return { id, title }
}
