/**
 * Issuer keys and trust list (发证授权和信任名单). The organisation department creates and rotates the keys that sign passes. The province
 * also sees its root keys and its partners' keys. A key that has leaked, or whose agreement ends, is withdrawn as of a given time.
 */
import { Button } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { listTrustedKeys, rotateIssuerKey, type TrustedKey as Shape, withdrawKey } from '#contract/party-life/passes'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { translate, useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { MomentField } from '../../ui/field/MomentField.tsx'
import { useToday } from '../../ui/field/today.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { renderStatus, type Status, statusCell } from '../../ui/list/renderCell.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { isIssuer } from './sections.ts'

type TrustedKey = z.output<typeof Shape>

export function IssuerKeys({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const may = usePermission()
  const request = useOperation(listTrustedKeys, { params: { organisationId: organisation.id } })
  const columns = useKeyColumns(organisation.children > 0)
  const keys = request.data?.items
  const canCertify = may('certify:issuer')
  const issuer = isIssuer(organisation)
  return (
    <ListPage
      label={t('console.floating.section.keys')}
      note={t('console.floating.keys.note')}
      request={request}
      empty={t(canCertify ? 'console.floating.keys.none' : 'console.floating.keys.noneHere')}
      columns={columns}
      idOf={(row) => row.kid}
      panes={{
        id: (openKid) => {
          const open = keys?.find(({ kid }) => kid === openKid)
          return (
            open && {
              title: t('console.floating.keys.record'),
              body: <KeyPane issuerKey={open} seenFrom={organisation.id} withdraws={canCertify && open.withdrawnAt === null} />,
            }
          )
        },
      }}
    >
      {canCertify && !issuer && <p className="quiet">{t('console.floating.keys.choose')}</p>}
      {canCertify && issuer && keys !== undefined && (
        <RotateKeyForm
          organisation={organisation}
          current={keys.find((key) => key.organisationId === organisation.id && key.withdrawnAt === null)}
        />
      )}
    </ListPage>
  )
}

function useKeyColumns(showsOwner: boolean): ListColumn<TrustedKey>[] {
  const t = useT()
  const language = useLanguage()
  const today = useToday()
  const columns: (ListColumn<TrustedKey> | false)[] = [
    { key: 'kid', title: t('console.floating.keys.kid'), cell: (row) => <code>{row.kid}</code>, value: (row) => row.kid },
    { key: 'state', title: t('console.floating.state'), ...statusCell((row) => describeKeyState(row, today)) },
    showsOwner && {
      key: 'organisation',
      title: t('console.floating.keys.whose'),
      cell: (row) => <KeyOwner issuerKey={row} />,
      value: ({ name, purpose }) => (purpose === 'ISSUER' ? name : `${name} ${t(`console.floating.keys.purpose.${purpose}`)}`),
    },
    { key: 'from', title: t('console.floating.keys.validFrom'), cell: (row) => formatDate(row.validFrom, language) },
    {
      key: 'until',
      title: t('console.floating.keys.validUntil'),
      cell: (row) => (row.validUntil === null ? '' : formatDate(row.validUntil, language)),
      hideWhenNarrow: true,
    },
    { key: 'passes', title: t('console.floating.keys.passes'), cell: (row) => row.passes, number: true },
  ]
  return columns.filter((column) => column !== false)
}

function describeKeyState({ withdrawnAt, validUntil }: TrustedKey, today: string): Status {
  if (withdrawnAt !== null) return ['bad', translate('console.floating.keys.withdrawn')]
  if (validUntil !== null && validUntil < today) return ['calm', translate('console.floating.keys.ended')]
  return ['ok', translate('console.floating.keys.good')]
}

/** Creates a new signing key. Passes signed with the previous key stay valid until they expire. */
function RotateKeyForm({
  organisation: { id, shortName: name },
  current,
}: {
  organisation: Organisation
  current: TrustedKey | undefined
}) {
  const t = useT()
  const toast = useToast()
  const [open, setOpen] = useState(false)
  const keyId = newIdFor(`key.${id}`)
  const draft = useDraft(`key.${keyId}`, {})
  const rotating = useAction(rotateIssuerKey)
  const step = t(current === undefined ? 'console.floating.keys.openKey' : 'console.floating.keys.rotate')
  if (!open) {
    return (
      <div className="buttons">
        <Button type={current === undefined ? 'primary' : 'default'} onClick={() => setOpen(true)}>
          {step}
        </Button>
      </div>
    )
  }
  return (
    <Form
      label={step}
      draft={draft}
      fields={{}}
      action={rotating}
      onSend={() => rotating.run({ params: { organisationId: id, keyId } })}
      onDone={() => {
        toast(t('console.floating.keys.rotated', { name }))
        setOpen(false)
      }}
      submitLabel={t('console.floating.step.confirm', { step, name })}
      follows={[
        t('console.floating.keys.rotateThen', { name }),
        current !== undefined && t('console.floating.keys.rotateKeeps', { count: current.passes }),
      ]}
      onLeave={() => setOpen(false)}
    />
  )
}

/** Shows the key's owner, and its purpose if it is not an issuer key. */
function KeyOwner({ issuerKey: { name, purpose } }: { issuerKey: TrustedKey }) {
  const t = useT()
  return purpose === 'ISSUER' ? (
    name
  ) : (
    <>
      {name} <StatusBadge tone="calm">{t(`console.floating.keys.purpose.${purpose}`)}</StatusBadge>
    </>
  )
}

interface KeyPaneProps {
  issuerKey: TrustedKey
  /** Id of the organisation whose page is open. */
  seenFrom: string
  withdraws: boolean
}

function KeyPane({ issuerKey, seenFrom, withdraws }: KeyPaneProps) {
  const today = useToday()
  const t = useT()
  const language = useLanguage()
  const [withdrawing, setWithdrawing] = useState(false)
  return (
    <>
      <p className="member-name">
        <code>{issuerKey.kid}</code> {renderStatus(describeKeyState(issuerKey, today))}
      </p>
      <DescriptionList
        facts={[
          [t('console.floating.keys.whose'), <KeyOwner key="whose" issuerKey={issuerKey} />],
          [t('console.floating.keys.validFrom'), formatDate(issuerKey.validFrom, language)],
          issuerKey.validUntil !== null && [t('console.floating.keys.validUntil'), formatDate(issuerKey.validUntil, language)],
          [t('console.floating.keys.passes'), issuerKey.passes],
          issuerKey.withdrawnAt !== null && [t('console.floating.keys.withdrawnAt'), formatDateTime(issuerKey.withdrawnAt, language)],
          issuerKey.reason !== '' && [t('console.floating.pass.reason'), issuerKey.reason],
          issuerKey.withdrawnByName !== '' && [t('console.floating.keys.withdrawnBy'), issuerKey.withdrawnByName],
        ]}
      />
      {withdraws && !withdrawing && (
        <div className="buttons">
          <Button danger onClick={() => setWithdrawing(true)}>
            {t('console.floating.keys.withdraw')}
          </Button>
        </div>
      )}
      {withdraws && withdrawing && <WithdrawKeyForm issuerKey={issuerKey} seenFrom={seenFrom} onDone={() => setWithdrawing(false)} />}
    </>
  )
}

/** Withdraws a key. The form first explains which signatures become invalid and which stay valid. */
function WithdrawKeyForm({ issuerKey, seenFrom, onDone }: Omit<KeyPaneProps, 'withdraws'> & { onDone: () => void }) {
  const t = useT()
  const toast = useToast()
  const language = useLanguage()
  const { organisationId, kid, purpose, name, passes } = issuerKey
  const [now] = useState(() => new Date().toISOString())
  const draft = useDraft(`withdraw.${kid}`, { since: now, reason: '' })
  const withdrawing = useAction(withdrawKey)
  const { since, reason } = draft.value
  const when = formatDateTime(since, language)
  const step = t('console.floating.keys.withdraw')
  return (
    <Form
      label={step}
      draft={draft}
      fields={{
        since: {
          type: 'own',
          label: t('console.floating.keys.since'),
          hint: t('console.floating.keys.sinceHint'),
          field: <MomentField value={since} onMoment={(moment) => draft.change({ since: moment })} />,
        },
        reason: { type: 'text', label: t('console.floating.keys.reason'), longest: 200 },
      }}
      ready={reason.trim() !== ''}
      action={withdrawing}
      onSend={(typed) => withdrawing.run({ params: { organisationId: organisationId ?? seenFrom }, body: { purpose, kid, ...typed } })}
      onDone={() => {
        toast(t('console.floating.keys.withdrew', { kid }))
        onDone()
      }}
      submitLabel={t('console.floating.step.confirm', { step, name: kid })}
      follows={[
        ...(purpose === 'ISSUER'
          ? [
              t('console.floating.keys.then.refused', { when }),
              t('console.floating.keys.then.stays', { when, count: passes }),
              t('console.floating.keys.then.next'),
            ]
          : [t('console.floating.keys.then.province', { when, name })]),
        t('console.floating.keys.then.offline'),
      ]}
      sure={t('console.floating.keys.ask', { kid, when })}
      onLeave={onDone}
    />
  )
}
