import { DownloadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { educationLevels, ethnicities } from '#contract/codes'
import { genders, listMembers, memberships, mobilities, stages } from '#contract/directory/members'
import { getRosterBook, putRosterExport } from '#contract/membership/national'
import type { Words } from '#contract/vocabulary'
import { pageTitle } from '../../ui/navigation.ts'
import { isBranch, type Organisation } from '../organisations/organisation/organisation.ts'
import { maxPeoplePerDay } from '#contract/roles'
import { call, callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { usePermission } from '../../ui/permissions.ts'
import { ImportButton } from '../../administration/imports/ImportButton.tsx'
import { ExportStatus } from '../../portal/exports/ExportStatus.tsx'
import { useExport } from '../../portal/exports/useExport.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { ExportListButton } from '../../ui/list/ExportListButton.tsx'
import { SelectionBar } from '../../ui/list/SelectionBar.tsx'
import { useSortedList } from '../../ui/list/useList.ts'
import { useSelection } from '../../ui/list/useSelection.ts'
import { useUrlState } from '../../ui/urls.ts'
import { BulkEdit } from './BulkEdit.tsx'
import { BranchChanges } from './ChangeList.tsx'
import { type MemberListRow, useMemberColumns } from './columns.tsx'
import { MemberLookup } from './MemberLookup.tsx'
import { GroupsPane } from './GroupsPane.tsx'
import { MemberPane } from './MemberPane.tsx'
import '../../../shared/directory/members/sharedTranslations.ts'

/** Lists the members (党员) of a branch or a whole subtree, with a detail pane. */
export function MembersPage({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  if (!may('read:member')) return <Empty text={t('console.members.notForPost')} />
  return <MemberList organisation={organisation} />
}

const idOf = (row: MemberListRow): string => `${row.organisationId}~${row.id}`

function MemberList({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const { me } = useSession()
  const columns = useMemberColumns(organisation)
  const address = useUrlState()
  function given(
    name: 'gender' | 'ethnicity' | 'education' | 'bornFrom' | 'bornUntil' | 'joinedFrom' | 'joinedUntil' | 'membership',
    labels: Partial<Record<string, Words>> = {},
  ) {
    const label = t(`console.members.given.${name}`)
    const values = (address.get(name) ?? '').split(',').map((code) => t(labels[code] ?? { zh: code, en: code }))
    return { type: 'given', label, words: `${label} ${values.slice(0, 3).join('、')}${values.length > 3 ? '…' : ''}` } as const
  }
  const filters = useFilters({
    q: { type: 'text', label: t('console.members.search') },
    stage: {
      type: 'one of',
      label: t('console.members.stage'),
      none: t('console.members.anyStage'),
      options: [...stages, 'MEMBER'],
      nameOf: (each) => t(each === 'MEMBER' ? 'console.members.fullAndProbationary' : stages.words[each as (typeof stages)[number]]),
    },
    mobility: {
      type: 'one of',
      label: t('console.members.mobility'),
      none: t('console.members.anyMobility'),
      options: mobilities,
    },
    // A figure in the data centre links to its members with these.
    gender: given('gender', genders.words),
    ethnicity: given('ethnicity', ethnicities.words),
    education: given('education', educationLevels.words),
    bornFrom: given('bornFrom'),
    bornUntil: given('bornUntil'),
    joinedFrom: given('joinedFrom'),
    joinedUntil: given('joinedUntil'),
    membership: given('membership', memberships.words),
  })
  const request = useSortedList(listMembers, ['name', 'joinedOn'], {
    params: { organisationId: organisation.id },
    query: { ...filters.chosen, membership: memberships.find((each) => each === filters.chosen.membership), limit: 100 },
  })
  const first = request.data?.pages[0]
  const canEdit = may('write:member') && isBranch(organisation) && organisation.dissolvedOn === null
  const hasChanges = may('correct:member') && isBranch(organisation) && me.zone !== 'intranet'
  const params = { organisationId: organisation.id }
  const roster = useExport<'roster'>(
    (exportId, body) => call(putRosterExport, { params: { ...params, exportId }, body }),
    () => callForFile(getRosterBook, { params }),
  )
  // The list's own export counts against the read quota, so a long, unfiltered list is exported as the roster.
  const exportsRoster = me.zone !== 'intranet' && !filters.narrowed && request.hasNextPage
  const refuseOverQuota = (count: number) => (count > maxPeoplePerDay ? t('lists.overQuota', { max: maxPeoplePerDay }) : undefined)
  // Without filters, the total leaves out the candidates and former members that the list shows.
  const isLowerBound = !filters.narrowed || first?.more === true
  const selection = useSelection<MemberListRow>({
    request,
    idOf,
    nameOf: ({ name }) => name,
    total: first?.total,
    isLowerBound,
  })
  // The intranet's copy can be neither edited nor exported.
  const canSelect = me.zone !== 'intranet'
  return (
    <ListPage
      hasOwnExport={exportsRoster}
      exportRefusal={refuseOverQuota(first?.total ?? 0)}
      label={t(pageTitle('members'))}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'console.members.noneFound' : 'console.members.empty')}
      columns={columns}
      idOf={idOf}
      selection={canSelect ? selection : undefined}
      totals={first && t(first.more ? 'console.members.many' : 'console.members.counts', { ...first })}
      renderActions={(open) => (
        <>
          {me.zone !== 'intranet' && <MemberLookup onFound={(member) => open('member', `${member.organisationId}~${member.id}`)} />}
          {organisation.dissolvedOn === null && <ImportButton kind="roster" organisationId={organisation.id} />}
          {organisation.dissolvedOn === null && <ImportButton kind="roster-update" organisationId={organisation.id} />}
          {hasChanges && <Button onClick={() => open('changes', 'all')}>{t('memberChanges.title')}</Button>}
          {canEdit && <Button onClick={() => open('groups', '1')}>{t('shared.groups.title')}</Button>}
          {exportsRoster && (
            <Button icon={<DownloadOutlined aria-hidden />} loading={roster.taking !== undefined} onClick={() => roster.take('roster')}>
              {t('lists.export')}
            </Button>
          )}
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
        changes: (id) =>
          hasChanges && {
            title: t('memberChanges.title'),
            body: <BranchChanges branchId={organisation.id} changeId={id === 'all' ? undefined : id} />,
          },
        groups: () => isBranch(organisation) && { title: t('shared.groups.title'), body: <GroupsPane branchId={organisation.id} /> },
      }}
    >
      {me.zone !== 'intranet' && <ExportStatus operations={[getRosterBook]} organisationId={organisation.id} problem={roster.problem} />}
      {canSelect && (
        <SelectionBar selection={selection}>
          {may('write:member') && organisation.dissolvedOn === null && <BulkEdit organisationId={organisation.id} selection={selection} />}
          {selection.count > 0 && (
            <ExportListButton
              words={t('lists.exportSelected')}
              label={t(pageTitle('members'))}
              request={selection.request}
              columns={columns}
              idOf={idOf}
              refusal={refuseOverQuota(selection.count)}
            />
          )}
        </SelectionBar>
      )}
    </ListPage>
  )
}
