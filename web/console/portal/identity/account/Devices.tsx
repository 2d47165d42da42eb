import { Button, Checkbox } from 'antd'
import { useState } from 'react'
import { listSessions, revokeSession } from '#contract/portal/identity'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { dateTimeText } from '../../../ui/dates.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { useToast } from '../../../ui/toast.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'

/** Lists the user's signed-in devices and lets the user sign out the other ones. */
export function Devices() {
  const t = useT()
  const toast = useToast()
  const language = useLanguage()
  const { me } = useSession()
  const [unlinks, setUnlinks] = useState(true)
  const query = unlinks ? {} : { links: 'keep' as const }
  const request = useOperation(listSessions, {})
  const revoking = useAction(revokeSession)
  return (
    <>
      <p className="note">{t('console.devices.note')}</p>
      {me.zone === 'extranet' && (
        <Checkbox checked={unlinks} onChange={({ target }) => setUnlinks(target.checked)}>
          {t('console.devices.unlink')}
        </Checkbox>
      )}
      <FormError problem={revoking.problem} />
      <QueryBoundary request={request}>
        {({ items }) => (
          <DataTable
            embedded
            label={t(pageTitle('devices'))}
            rows={items}
            idOf={(session) => session.id}
            columns={[
              { key: 'name', title: t('console.devices.name'), cell: (session) => session.deviceName || t('console.devices.unnamed') },
              { key: 'since', title: t('console.devices.since'), cell: (session) => dateTimeText(session.createdAt) },
              { key: 'seen', title: t('console.devices.seen'), cell: (session) => formatDate(session.usedOn, language) },
              {
                key: 'act',
                title: t('console.devices.act'),
                cell: (session) =>
                  session.current ? (
                    <StatusBadge tone="ok">{t('console.devices.this')}</StatusBadge>
                  ) : (
                    <Button
                      size="small"
                      onClick={() =>
                        void revoking
                          .run({ params: { sessionId: session.id }, query })
                          .then(() => toast(t('console.devices.revoked', { name: session.deviceName })))
                          .catch(() => {})
                      }
                    >
                      {t('console.devices.revoke')}
                    </Button>
                  ),
              },
            ]}
          />
        )}
      </QueryBoundary>
    </>
  )
}
