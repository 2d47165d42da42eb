/** The user's talent card: claims in progress, and available and unavailable services with the reasons. */
import { Link } from 'wouter'
import type { ReturnsOf } from '#contract/operation'
import { listProcedures } from '#contract/core/procedures'
import { getMyTalentCard } from '#contract/public-services/talents'
import { formatDate } from '../../../shared/dates.ts'
import { addTranslations, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import en from '../../../shared/public-services/talents/i18n/talent.en.json'
import zh from '../../../shared/public-services/talents/i18n/talent.zh.json'
import { useOperation } from '../../../shared/query.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { Page } from '../../ui/Page.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { Apply } from '../services/Apply.tsx'

addTranslations({ talent: zh }, { talent: en })

type Card = NonNullable<ReturnsOf<typeof getMyTalentCard>['card']>

/** @param service the code of the service being claimed */
export function Talent({ service }: { service: string | undefined }) {
  const t = useT()
  const localize = useLocalize()
  const request = useOperation(getMyTalentCard, {})
  const isOffered = useOperation(listProcedures, {}).data?.items.some(({ code }) => code === 'talent') !== false
  const card = request.data?.card
  const chosen = card?.policies.find(({ code }) => code === service)
  if (chosen !== undefined) {
    const name = t('talent.promise', { name: localize(chosen.words), gives: localize(chosen.gives), takes: localize(chosen.takes) })
    return <Apply code="talent-service" from={{ href: '/talent', name, known: { service } }} />
  }
  return (
    <Page title={t('talent.title')} back="/services">
      {card === undefined && (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      {card === null &&
        (isOffered ? (
          <LinkList rows={[{ href: '/services/talent', name: t('talent.none'), note: t('talent.how') }]} />
        ) : (
          <p>{t('talent.none')}</p>
        ))}
      {card && <TalentCardDetail card={card} />}
    </Page>
  )
}

function TalentCardDetail({ card: { caseId, holder, track, validUntil, policies } }: { card: Card }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const available = policies.filter(({ holds, claimed }) => holds && claimed === null)
  const unavailable = policies.filter(({ holds, claimed }) => !holds && claimed === null)
  const note = validUntil === null ? undefined : t('talent.until', { day: formatDate(validUntil, language) })
  return (
    <>
      <LinkList rows={[{ href: `/cases/${caseId}`, name: `${holder} · ${localize(track)}`, note }]} />
      {policies.map(
        ({ code, words, claimed }) =>
          claimed !== null && (
            <section key={code} className="card" aria-label={localize(words)}>
              <h2>
                {localize(words)} <span className="flag">{localize(claimed.stands)}</span>
              </h2>
              {claimed.dueOn !== null && <p>{t('talent.due', { day: formatDate(claimed.dueOn, language) })}</p>}
              {claimed.telephone !== '' && (
                <a className="button wide" href={`tel:${claimed.telephone}`}>
                  {t('talent.ring', claimed)}
                </a>
              )}
              <Link href={`/cases/${claimed.caseId}`} className="text more">
                {t('talent.look')}
              </Link>
            </section>
          ),
      )}
      {available.length > 0 && <h2>{t('talent.may', { count: available.length })}</h2>}
      <LinkList
        rows={available.map(({ code, words, why, source }) => ({
          href: `/talent/${code}`,
          name: source === null ? t('talent.example', { name: localize(words) }) : localize(words),
          note: source === null ? localize(why) : `${localize(why)} ${localize(source)}`,
        }))}
      />
      {unavailable.length > 0 && (
        <section className="card">
          <h2>{t('talent.mayNot')}</h2>
          <Facts rows={unavailable.map(({ words, why }) => [localize(words), localize(why)])} />
        </section>
      )}
      {policies.some(({ source }) => source === null) && <p className="note">{t('talent.examples')}</p>}
    </>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ talent: typeof zh }> {}
}
