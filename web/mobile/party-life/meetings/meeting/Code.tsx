/** The rotating sign-in code for the wall or the table: big, always fresh, and who has just signed in. */
import { getSignInCode } from '#contract/party-life/attendance'
import { CodePicture } from '../../../../shared/CodePicture.tsx'
import { showTime } from '../../../../shared/dates.ts'
import { inHalves } from '../../../../shared/digits.ts'
import { useLanguage, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Page } from '../../../ui/Page.tsx'
import { type Gathering, type GatheringPath, isPresent, pathOf } from './gathering.ts'
import { WithGathering } from './WithGathering.tsx'

/** A code is shown well before the one before it ends. */
const freshMilliseconds = 15_000

export function Code(path: GatheringPath) {
  const t = useT()
  const request = useOperation(getSignInCode, { params: path }, { refetchInterval: freshMilliseconds })
  return (
    <WithGathering {...path} title={t('mobile.code.title')}>
      {(gathering) => (
        <Page title={t('mobile.code.title')} back={pathOf(gathering)}>
          {/* One that could not be renewed does not work any more. */}
          <QueryBoundary asked={{ ...request, data: request.isError ? undefined : request.data }}>
            {(code) => (
              <section className="card code">
                <CodePicture text={code.url} label={t('mobile.code.picture')} />
                <p className="quiet">{t('mobile.code.hint')}</p>
                <p className="code-words">
                  <span>{t('mobile.code.orType')}</span> <code>{inHalves(code.digits)}</code>
                </p>
              </section>
            )}
          </QueryBoundary>
          <Came gathering={gathering} />
        </Page>
      )}
    </WithGathering>
  )
}

/** Whoever has just signed in sees their name. */
function Came({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const language = useLanguage()
  const came = gathering.roster
    .filter((row) => isPresent(row.state) && row.confirmedAt !== null)
    .sort((a, b) => (b.confirmedAt ?? '').localeCompare(a.confirmedAt ?? ''))
  return (
    <section className="card" aria-live="polite">
      <p className="arithmetic-heads">
        {t('mobile.roll.expected')} <b>{gathering.expected}</b> <span aria-hidden="true">·</span> {t('mobile.roll.present')}{' '}
        <b>{gathering.present}</b>
      </p>
      {came.slice(0, 6).map((row) => (
        <p key={row.memberId} className="quiet">
          {row.confirmedAt !== null && showTime(row.confirmedAt, language)} {row.name}
        </p>
      ))}
    </section>
  )
}
