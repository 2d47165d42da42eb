/** Lists the branch's members (本支部党员). Users with `reveal:member` can see phone numbers. */
import { useState } from 'react'
import { listMembers, stages } from '#contract/directory/members'
import { containsWords } from '#search'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { useDebounced } from '../../../../shared/useDebounced.ts'
import { postHasPermission } from '../../../party-life/meetings/meeting/gathering.ts'
import { PhoneNumber } from '../notices/CallListPage.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Page } from '../../../ui/Page.tsx'

export function Members() {
  const t = useT()
  const { post } = useSession()
  const [q, setQ] = useState('')
  const organisationId = post?.organisationId ?? ''
  const request = useOperation(listMembers, { params: { organisationId }, query: { limit: 200 } })
  // Only the server knows pinyin. Characters are matched here, so that they are found offline too.
  const letters = useDebounced(/^[^\p{Script=Han}]+$/u.test(q) ? q.trim() : '')
  const spelled = useOperation(listMembers, { params: { organisationId }, query: { q: letters, limit: 200 } }, { enabled: letters !== '' })
  const isFound = (id: string, name: string) =>
    containsWords([name], q) || (letters !== '' && spelled.data?.items.some((one) => one.id === id))
  const shown = request.data?.items.filter(({ id, name, stage }) => stage !== 'FORMER' && isFound(id, name)) ?? []
  return (
    <Page title={t('mobile.members.title')} back="/me">
      <input
        type="search"
        aria-label={t('shared.roll.find')}
        placeholder={t('shared.roll.find')}
        maxLength={40}
        value={q}
        onChange={(event) => setQ(event.target.value)}
      />
      <QueryBoundary request={request}>
        {() => (
          <ul className="rows card">
            {shown.length === 0 && <li className="quiet">{t('mobile.members.noneFound')}</li>}
            {shown.map(({ id, name, stage }) => (
              <li key={id}>
                <div>
                  <span>
                    {name}
                    {stage !== 'FULL' && <small>{t(stages.words[stage])}</small>}
                  </span>
                  {postHasPermission(post, 'reveal:member') && (
                    <PhoneNumber organisationId={organisationId} memberId={id} title={t('mobile.members.purpose')} />
                  )}
                </div>
              </li>
            ))}
          </ul>
        )}
      </QueryBoundary>
    </Page>
  )
}
