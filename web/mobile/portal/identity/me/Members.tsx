/** Lists the branch's members (本支部党员). Users with `reveal:member` can see phone numbers. */
import { useState } from 'react'
import { listMembers, stages } from '#contract/directory/members'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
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
  return (
    <Page title={t('mobile.members.title')} back="/me">
      <input
        type="search"
        aria-label={t('shared.roll.find')}
        placeholder={t('shared.roll.find')}
        value={q}
        onChange={(event) => setQ(event.target.value)}
      />
      <QueryBoundary request={request}>
        {({ items }) => (
          <ul className="rows card">
            {items
              .filter(({ name, stage }) => stage !== 'FORMER' && name.includes(q.trim()))
              .map(({ id, name, stage }) => (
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
