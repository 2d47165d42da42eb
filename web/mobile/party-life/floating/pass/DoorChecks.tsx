import { useQuery } from '@tanstack/react-query'
import type { ReturnsOf } from '#contract/operation'
import { listDoorChecks, type putDoorCheck } from '#contract/party-life/passes'
import { type Trust, verify } from '#pass'
import { formatTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { postHasPermission } from '../../meetings/meeting/gathering.ts'
import { type LocalDoorCheck, getLocalChecks, getQueuedChecks, getHolderDetails } from './checks.ts'

export const decisionOf = ({ admitted }: { admitted: boolean }) => (admitted ? 'admitted' : 'refused')

/** Returns the checks made on this device: those since the app started, and earlier ones still in the outbox. */
export function useLocalDoorChecks(gatheringId: string, trust: Trust): readonly LocalDoorCheck[] {
  const { waiting } = useSync()
  const recent = getLocalChecks(gatheringId)
  const older = getQueuedChecks(waiting, gatheringId).filter(({ id }) => recent.every((check) => check.id !== id))
  const read = useQuery({
    queryKey: ['door', gatheringId, older.map(({ id }) => id).join(' ')],
    queryFn: () =>
      Promise.all(
        older.map(async ({ id, presented, deviceAt, admitted, name }): Promise<LocalDoorCheck> => {
          const holder = getHolderDetails(await verify(presented, trust, new Date(deviceAt)))
          return { id, ...holder, name: holder.name || (name ?? ''), admitted, at: deviceAt }
        }),
      ),
    enabled: older.length > 0,
    networkMode: 'always',
    retry: false,
  })
  return [...recent, ...(older.length > 0 ? (read.data ?? []) : [])].toSorted((one, other) => other.at.localeCompare(one.at))
}

/** Shows the server's verdict unless it is valid. A typed pass number can be verified only by the server. */
function ServerVerdict({ check }: { check: ReturnsOf<typeof putDoorCheck> | undefined }) {
  const localize = useLocalize()
  return check === undefined || check.outcome.startsWith('VALID') ? null : <small>{localize(check.sentence)}</small>
}

/** Lists the gathering's door checks from this device and from other devices. */
export function DoorChecks({ organisationId, gatheringId, trust }: { organisationId: string; gatheringId: string; trust: Trust }) {
  const t = useT()
  const language = useLanguage()
  const { post } = useSession()
  const { waiting } = useSync()
  const local = useLocalDoorChecks(gatheringId, trust)
  const record = useOperation(
    listDoorChecks,
    { params: { organisationId }, query: { gatheringId, limit: 200 } },
    { enabled: postHasPermission(post, 'read:floating') },
  )
  const serverChecks = new Map(record.data?.items.map((check) => [check.id, check]))
  const queuedIds = new Set(getQueuedChecks(waiting, gatheringId).map(({ id }) => id))
  const others = (record.data?.items ?? []).filter(({ id }) => local.every((check) => check.id !== id))
  return (
    <>
      <section aria-labelledby="door-checks">
        <h2 id="door-checks">{t('mobile.door.list')}</h2>
        {local.length === 0 ? (
          <p className="nothing">{t('mobile.door.listNone')}</p>
        ) : (
          <ul className="rows card">
            {local.map((check) => (
              <li key={check.id}>
                <div>
                  <span>
                    {check.name === '' ? t('mobile.door.unknown') : check.name}
                    <small>{[formatTime(check.at, language), check.branch].filter((part) => part !== '').join('，')}</small>
                    <ServerVerdict check={serverChecks.get(check.id)} />
                    {serverChecks.get(check.id)?.elsewhere === true && <small className="late">{t('mobile.door.elsewhere')}</small>}
                  </span>
                  <b>
                    {t(`mobile.door.${decisionOf(check)}`)}
                    <small className={queuedIds.has(check.id) ? 'wait' : 'ok'}>
                      {t(
                        queuedIds.has(check.id)
                          ? 'mobile.door.waits'
                          : serverChecks.has(check.id)
                            ? 'mobile.door.seen'
                            : 'mobile.door.sent',
                      )}
                    </small>
                  </b>
                </div>
              </li>
            ))}
          </ul>
        )}
      </section>
      {others.length > 0 && (
        <section aria-labelledby="door-record">
          <h2 id="door-record">{t('mobile.door.others')}</h2>
          <ul className="rows card">
            {others.map((check) => (
              <li key={check.id}>
                <div>
                  <span>
                    {check.name === '' ? t('mobile.door.unknown') : check.name}
                    <small>{[formatTime(check.at, language), check.branch, check.byName].filter((part) => part !== '').join('，')}</small>
                    <ServerVerdict check={check} />
                    {check.note !== '' && <small>{check.note}</small>}
                    {check.elsewhere && <small className="late">{t('mobile.door.elsewhere')}</small>}
                  </span>
                  <b>{t(`mobile.door.${decisionOf(check)}`)}</b>
                </div>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  )
}
