/** Displays the rotating sign-in QR code for the meeting room, and the latest sign-ins. */
import { getSignInCode } from '#contract/party-life/attendance'
import { QrCodeImage } from '../../../../shared/QrCodeImage.tsx'
import { formatTime } from '../../../../shared/dates.ts'
import { formatSixDigits } from '../../../../shared/digits.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Page } from '../../../ui/Page.tsx'
import { type Gathering, type GatheringPath, isPresent, gatheringHref } from './gathering.ts'
import { WithGathering } from './WithGathering.tsx'

/** Fetch the next code well before the current one expires. */
const refreshMilliseconds = 15_000

export function SignInCodePage(path: GatheringPath) {
  const t = useT()
  const request = useOperation(getSignInCode, { params: path }, { refetchInterval: refreshMilliseconds })
  return (
    <WithGathering {...path} title={t('mobile.code.title')}>
      {(gathering) => (
        <Page title={t('mobile.code.title')} back={gatheringHref(gathering)}>
          {/* Hide the code if the refresh failed, because it will have expired. */}
          <QueryBoundary request={{ ...request, data: request.isError || request.failureCount > 0 ? undefined : request.data }}>
            {(code) => (
              <section className="card code">
                <QrCodeImage text={code.url} label={t('mobile.code.picture')} />
                <p className="quiet">{t('mobile.code.hint')}</p>
                <p className="code-words">
                  <span>{t('mobile.code.orType')}</span> <code>{formatSixDigits(code.digits)}</code>
                </p>
              </section>
            )}
          </QueryBoundary>
          <RecentSignIns gathering={gathering} />
        </Page>
      )}
    </WithGathering>
  )
}

/** Lists the latest sign-ins, so that members can see that theirs worked. */
function RecentSignIns({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const signedIn = gathering.roster
    .filter((row) => isPresent(row.state) && row.confirmedAt !== null)
    .sort((a, b) => (b.confirmedAt ?? '').localeCompare(a.confirmedAt ?? ''))
  return (
    <section className="card" aria-live="polite">
      <p className="arithmetic-heads">
        {t('mobile.roll.expected')} <b>{gathering.expected}</b> <span aria-hidden="true">·</span> {t('mobile.roll.present')}{' '}
        <b>{gathering.present}</b>
      </p>
      {signedIn.slice(0, 6).map((row) => (
        <p key={row.memberId} className="quiet">
          {row.confirmedAt !== null && formatTime(row.confirmedAt, language)} {row.name}
        </p>
      ))}
    </section>
  )
}
