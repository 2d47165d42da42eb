/** Tasks of the uploader: an import that waits for them, and one that left rows behind. */
import { importKinds, importStates } from '#contract/administration/imports'
import { holds } from '#contract/roles'
import { sql, type Task, type TaskSource } from '#platform'
import { dayOf } from '#rules'
import type { ImportRecord } from './records.ts'

type Waiting = Pick<ImportRecord, 'id' | 'kind' | 'fileName' | 'state' | 'counts' | 'uploadedAt'>

/**
 * Lists the uploader's tasks. The task about failed rows ends when it is dismissed, or when the uploader has imported the same kind
 * into the same target again.
 */
export const tasks: TaskSource = async (ctx) => {
  const { post } = ctx.caller
  if (post === null || !holds(post.role, 'import:records')) return []
  const waiting = await ctx.query(sql<Waiting>`
    select id, kind, file_name, state, counts, uploaded_at from imports.import i
    where account_id = ${ctx.account.id} and post_id = ${post.id} and layout_sealed is not null and not dismissed
      and (state in ('MAPPING', 'READY', 'STOPPED') or (state = 'IMPORTED' and (counts ->> 'failed')::int > 0 and not exists (
        select from imports.import later
        where later.account_id = i.account_id and later.post_id = i.post_id and later.uploaded_at > i.uploaded_at and later.state = 'IMPORTED'
          and later.kind = i.kind and later.node_id = i.node_id and later.variant is not distinct from i.variant)))
    order by uploaded_at`)
  return waiting.map(({ id, kind, fileName, state, counts, uploadedAt }): Task => {
    const { zh, en } = importKinds.words[kind]
    const status =
      state === 'IMPORTED' ? { zh: `有${counts.failed}行失败`, en: `Failed rows: ${counts.failed}` } : importStates.words[state]
    return {
      key: `imports ${id}`,
      kind: state === 'IMPORTED' ? 'imports.failedRows' : 'imports.unfinished',
      title: { zh: `${zh}导入：${status.zh}`, en: `Import of “${en}”. ${status.en}` },
      note: { zh: fileName, en: fileName },
      act: state === 'IMPORTED' ? { zh: '查看详情', en: 'View details' } : { zh: '继续导入', en: 'Continue' },
      href: `/console/imports?import=${id}`,
      postId: post.id,
      since: dayOf(new Date(uploadedAt)),
      due: null,
    }
  })
}
