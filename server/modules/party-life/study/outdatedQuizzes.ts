/** A quiz holds reviewed copies of its questions, so a correction in the bank reaches it only when its course is submitted again. */
import { holds } from '#contract/roles'
import { type Context, sql, type TaskSource } from '#platform'

/** SQL: each question `copied` in the newest content of pack `p`, with its `latest` revision in the bank. */
const copiedQuestions = sql`jsonb_path_query(coalesce(p.pending -> 'parts', p.parts), '$[*].questions[*]') copied
  join questionbank.question q on q.id = (copied ->> 'id')::uuid
  join questionbank.revision latest on latest.question_id = q.id and latest.version = q.version`

/** Has a question of this pack changed in the bank since the pack was last submitted? */
export const hasOutdatedQuiz = async (ctx: Context, county: string, id: string): Promise<boolean> =>
  (await ctx.find(sql`
    select from study.pack p, ${copiedQuestions} where p.county = ${county} and p.id = ${id} and copied - 'id' <> latest.content limit 1`)) !==
  undefined

/** A publisher's task for each current course whose quiz grades by an old key. */
export const outdatedQuizTasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'write:study')) return []
  const packs = await ctx.query(sql<{ id: string; title: string }>`
    select p.id, p.title from study.pack p
    where p.county = ${post.node.county} and p.organisation_id = ${post.node.id} and p.is_published and p.withdrawn_at is null
      and coalesce(p.expires_on, 'infinity') >= platform.today()
      and exists (select from ${copiedQuestions} where copied -> 'key' <> latest.content -> 'key') order by p.published_at desc limit 20`)
  return packs.map(({ id, title }) => ({
    key: `outdated quiz ${id}`,
    kind: 'study.outdatedQuiz',
    title: { zh: `更新课程测验：${title}`, en: `Update the quiz: ${title}` },
    note: { zh: '题库中的答案已更正，请重新提交课程', en: 'A key was corrected in the bank. Submit the course again' },
    act: { zh: '去处理', en: 'Open' },
    href: `/console/o/${post.node.id}/study?pack=${id}`,
    postId: post.id,
    since: null,
    due: null,
  }))
}
