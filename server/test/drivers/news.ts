/** Signs in a county's editors, and writes and reviews articles through the API. */
import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { getCase, takeStep } from '#contract/core/cases'
import { textToDocument } from '#contract/media/document'
import { putDraft, submitDraft } from '#contract/media/newsEditing'
import type { BodyIn } from '#contract/operation'
import { putFile } from '#contract/portal/files'
import type { Person, TestApp } from '#test-app'

export type Content = BodyIn<typeof putDraft>['content']

export const articleContent = (changes: Partial<Content> = {}): Content => ({
  title: '汛期安全提示',
  summary: '',
  document: textToDocument('暴雨时远离河道。'),
  coverFileId: null,
  source: '',
  channelId: 'NEWS',
  hasConsent: false,
  audience: 'PUBLIC',
  audienceId: null,
  publishAt: null,
  expiresOn: null,
  correctionNote: '',
  ...changes,
})

/** Uploads a picture 1,600 pixels wide, and returns its id. */
export async function uploadPicture(person: Person): Promise<string> {
  const fileId = randomUUID()
  const body = await sharp({ create: { width: 1600, height: 900, channels: 3, background: '#369' } })
    .png()
    .toBuffer()
  await person.call(putFile, { params: { fileId }, query: { name: '河道.png' }, body })
  return fileId
}

/** Creates an author and three reviewers at an organisation. */
export async function createNewsDesk(testApp: TestApp, at: string) {
  const signIn = (name: string) => testApp.signIn('ORG_DEPARTMENT', at, { name })
  const author = await signIn('钱编辑')
  const reviewers = { first: await signIn('孙初审'), second: await signIn('李复审'), final: await signIn('周终审') }
  const organisationId = testApp.node(at).id
  const paramsOf = (articleId: string) => ({ organisationId, articleId })
  const stepRequest = async (caseId: string, step: string, answers: Record<string, unknown>) => {
    const { entries } = await author.call(getCase, { params: { organisationId, caseId } })
    return { params: { organisationId, caseId, entryId: randomUUID() }, body: { step, answers, seen: entries.length } }
  }
  /** Saves and submits a draft, and returns its id. @param version of the existing draft `id` */
  const submit = async (changes: Partial<Content> = {}, id: string = randomUUID(), version = 0) => {
    const saved = await author.call(putDraft, { params: paramsOf(id), body: { version, content: articleContent(changes) } })
    await author.call(submitDraft, { params: paramsOf(id), body: { version: saved.version } })
    return id
  }
  /** Passes the three reviews, and returns the id. */
  const approve = async (id: string) => {
    for (const [step, reviewer] of Object.entries(reviewers))
      await reviewer.call(takeStep, await stepRequest(id, step, { verdict: 'PASS' }))
    return id
  }
  const publish = async (...draft: Parameters<typeof submit>) => approve(await submit(...draft))
  return { author, reviewers, organisationId, paramsOf, stepRequest, submit, approve, publish }
}

export type NewsDesk = Awaited<ReturnType<typeof createNewsDesk>>
