import { Button } from 'antd'
import { listMembers, mobilities, stages } from '#contract/directory/members'
import { pageTitle } from '../../ui/navigation.ts'
import { isBranch, type Organisation } from '../organisations/organisation/organisation.ts'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { newIdFor } from '../../ui/field/draft.ts'
import { usePermission } from '../../ui/permissions.ts'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useMemberColumns } from './columns.tsx'
import { MemberLookup } from './MemberLookup.tsx'
import { GroupsPane } from './GroupsPane.tsx'
import { MemberPane } from './MemberPane.tsx'

/** Lists the members (党员) of a branch or a whole subtree, with a detail pane. */
export function MembersPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  if (!may('read:member')) return <Empty text={t('console.members.notForPost')} />
  return <MemberList organisation={organisation} />
}

function MemberList({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const columns = useMemberColumns(organisation)
  const filters = useFilters({
    q: { type: 'text', label: t('console.members.search') },
    stage: {
      type: 'one of',
      label: t('console.members.stage'),
      none: t('console.members.anyStage'),
      options: stages,
    },
    mobility: {
      type: 'one of',
      label: t('console.members.mobility'),
      none: t('console.members.anyMobility'),
      options: mobilities,
    },
    sort: {
      type: 'one of',
      label: t('console.members.sort'),
      usual: 'name',
      options: ['name', 'joinedOn'],
      nameOf: (each) => t(dynamicKey(`console.members.sortBy.${each}`)),
    },
  })
  const request = usePagedOperation(listMembers, { params: { organisationId: organisation.id }, query: { ...filters.chosen, limit: 100 } })
  const first = request.data?.pages[0]
  const canEdit = may('write:member') && isBranch(organisation) && organisation.dissolvedOn === null
  return (
    <ListPage
      label={t(pageTitle('members'))}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'console.members.noneFound' : 'console.members.empty')}
      columns={columns}
      idOf={(row) => `${row.organisationId}~${row.id}`}
      totals={first && t(first.more ? 'console.members.many' : 'console.members.counts', { ...first })}
      renderActions={(open) => (
        <>
          {me.zone !== 'intranet' && <MemberLookup onFound={(member) => open('member', `${member.organisationId}~${member.id}`)} />}
          {organisation.dissolvedOn === null && <ImportButton kind="roster" organisationId={organisation.id} />}
          {canEdit && <Button onClick={() => open('groups', '1')}>{t('shared.groups.title')}</Button>}
        </>
      )}
      adds={canEdit && { words: t('console.members.register'), newId: () => newIdFor(`member.${organisation.id}`) }}
      panes={{
        member(id) {
          const [branchId = '', memberId = ''] = id.split('~')
          return {
            title: t('console.members.record'),
            body: <MemberPane branchId={branchId} memberId={memberId} newId="" onDone={() => {}} />,
          }
        },
        new: (newId, open) => ({
          title: t('console.members.registerTitle', { name: organisation.shortName }),
          body: (
            <MemberPane
              branchId={organisation.id}
              memberId={null}
              newId={newId}
              onDone={(id) => open('member', `${organisation.id}~${id}`)}
            />
          ),
        }),
        groups: () => isBranch(organisation) && { title: t('shared.groups.title'), body: <GroupsPane branchId={organisation.id} /> },
      }}
    />
  )
}
