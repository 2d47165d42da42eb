/** 工作人员账号: the staff accounts in the administrator's scope. */
import type { ReactElement } from 'react'
import { listStaffAccounts, suspensionCauses } from '#contract/portal/signInPolicy'
import { roles } from '#contract/roles'
import { formatDate } from '../../../../shared/dates.ts'
import { placeName } from '../../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import type { ListColumn } from '../../../ui/list/DataTable.tsx'
import { useFilters } from '../../../ui/list/filters.tsx'
import { ListPage } from '../../../ui/list/ListPage.tsx'
import { renderCell } from '../../../ui/list/renderCell.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { type Account, AccountActions } from './AccountActions.tsx'
import './translations.ts'

export function StaffAccountsPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const filters = useFilters({
    q: { type: 'text', label: t('signInPolicy.search') },
    only: {
      type: 'one of',
      label: t('signInPolicy.state'),
      none: t('signInPolicy.all'),
      options: ['suspended', 'unenrolled'],
      nameOf: (value: string) => t(value === 'suspended' ? 'signInPolicy.only.suspended' : 'signInPolicy.only.unenrolled'),
    },
  })
  const request = usePagedOperation(listStaffAccounts, { query: { ...filters.chosen, q: filters.chosen.q?.trim(), limit: 50 } })
  const columns: ListColumn<Account>[] = [
    { key: 'name', title: t('signInPolicy.person'), namesRow: true, cell: ({ name }) => name },
    { key: 'phone', title: t('signInPolicy.phone'), cell: ({ phone }) => phone },
    {
      key: 'posts',
      title: t('signInPolicy.posts'),
      hideWhenNarrow: true,
      cell: ({ posts }) => posts.map(({ role, organisationName }) => `${placeName(organisationName)} ${t(roles[role])}`).join(' / '),
    },
    {
      key: 'factor',
      title: t('signInPolicy.factor'),
      cell: ({ hasSecondFactor }) => t(hasSecondFactor ? 'signInPolicy.enrolled' : 'signInPolicy.only.unenrolled'),
      tone: ({ hasSecondFactor }) => (hasSecondFactor ? 'ok' : 'wait'),
    },
    {
      key: 'used',
      title: t('signInPolicy.lastUsed'),
      hideWhenNarrow: true,
      cell: ({ lastUsedOn }) => (lastUsedOn === null ? '—' : formatDate(lastUsedOn, language)),
    },
    {
      key: 'state',
      title: t('signInPolicy.state'),
      cell: ({ suspension }) => t(suspension ? suspensionCauses.words[suspension.cause] : 'signInPolicy.active'),
      tone: ({ suspension }) => (suspension ? 'bad' : 'ok'),
    },
  ]
  const renderAccount = (account: Account): ReactElement => (
    <div className="stack">
      <dl className="facts">
        {columns.map((column) => (
          <div key={column.key}>
            <dt>{column.title}</dt>
            <dd>{renderCell(column, account)}</dd>
          </div>
        ))}
        {account.suspension?.reason && (
          <div>
            <dt>{t('signInPolicy.reason')}</dt>
            <dd>{account.suspension.reason}</dd>
          </div>
        )}
      </dl>
      <AccountActions account={account} />
    </div>
  )
  return (
    <ListPage
      label={t(pageTitle('staffAccounts'))}
      request={request}
      filters={filters}
      columns={columns}
      idOf={({ id }) => id}
      empty={t('signInPolicy.empty')}
      panes={{
        account(id) {
          const account = request.data?.items.find((each) => each.id === id)
          return account && { title: account.name, body: renderAccount(account) }
        },
      }}
    />
  )
}
