/** News (资讯): drafts, channels, the reader's feed and search. The three reviews are cases of the `article` procedure. */
import { caseStepsHook } from '#modules/core/cases'
import { holderAccessHook } from '#modules/media/library'
import { lazySeed, type Module } from '#platform'
import { mayReadAny } from './items.ts'
import { articleHooks, backfillJob, disclosureHooks, releaseJob } from './publishing.ts'
import { routes } from './routes.ts'
import { submissionTasks } from './submissions.ts'
import { tables } from './tables.ts'

export { pictureId as demoPictureId } from './demo/demoArticle.ts'
export { listPublicCovers } from './publicCovers.ts'
export { searchNews } from './search.ts'
export { seedArticle } from './seeding.ts'
export { openArticleFile as openReducibleFile } from './files.ts'

export const news: Module = {
  name: 'news',
  tables,
  handlers: routes,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  hooks: [
    caseStepsHook.implement('article', articleHooks),
    caseStepsHook.implement('disclosure', disclosureHooks),
    holderAccessHook.implement('news', mayReadAny),
  ],
  tasks: submissionTasks,
  jobs: (services) => [releaseJob(services), backfillJob(services)],
}
