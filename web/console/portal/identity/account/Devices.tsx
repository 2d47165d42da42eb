import { Button } from 'antd'
import { listSessions, revokeSession } from '#contract/portal/identity'
import { formatDate, formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../../shared/query.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { useToast } from '../../../ui/toast.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'

/** Lists the user's signed-in devices and lets the user sign out the other ones. */
export function Devices() {
  const t = useT()
  const toast = useToast()
  const language = useLanguage()
  const request = useOperation(listSessions, {})
  const revoking = useAction(revokeSession)
  return (
    <>
      <p className="note">{t('console.devices.note')}</p>
      <FormError problem={revoking.problem} />
      <QueryBoundary request={request}>
        {({ items }) => (
          <table className="plain" aria-label={t(pageTitle('devices'))}>
            <thead>
              <tr>
                <th scope="col">{t('console.devices.name')}</th>
                <th scope="col">{t('console.devices.since')}</th>
                <th scope="col">{t('console.devices.seen')}</th>
                <th scope="col">{t('console.devices.act')}</th>
              </tr>
            </thead>
            <tbody>
              {items.map((session) => (
                <tr key={session.id}>
                  <td>{session.deviceName || t('console.devices.unnamed')}</td>
                  <td>{formatDateTime(session.createdAt, language)}</td>
                  <td>{formatDate(session.usedOn, language)}</td>
                  <td>
                    {session.current ? (
                      <StatusBadge tone="ok">{t('console.devices.this')}</StatusBadge>
                    ) : (
                      <Button
                        size="small"
                        onClick={() =>
                          void revoking
                            .run({ params: { sessionId: session.id } })
                            .then(() => toast(t('console.devices.revoked', { name: session.deviceName })))
                            .catch(() => {})
                        }
                      >
                        {t('console.devices.revoke')}
                      </Button>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </QueryBoundary>
    </>
  )
}
