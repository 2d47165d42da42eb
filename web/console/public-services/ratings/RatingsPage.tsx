/** Ratings and savings (评价和节省) for one month, for a place and its subordinates in code order. The place and month are in the URL. */
import { Input } from 'antd'
import { figureLabels, firstMonth } from '#contract/data/figures'
import { countRatings } from '#contract/public-services/ratings'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import '../../../shared/public-services/ratings/translations.ts'
import { useSession } from '../../../shared/session.tsx'
import { useToday } from '../../ui/field/today.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { pageTitle } from '../../ui/navigation.ts'
import { Satisfaction } from './Satisfaction.tsx'
import { Savings } from './Savings.tsx'

const views = { ratings: Satisfaction, savings: Savings }

export function RatingsPage() {
  const t = useT()
  const address = useUrlState()
  const today = useToday()
  const organisationId = useSession().post?.organisationId ?? ''
  const view = address.get('view') === 'savings' ? 'savings' : 'ratings'
  const [chosen, at] = [address.get('month'), address.get('at')]
  const isAllTime = view === 'savings' && chosen === undefined && address.get('fromMonth') === firstMonth
  const period = chosen === undefined ? (isAllTime ? `&fromMonth=${firstMonth}` : '') : `&month=${chosen}`
  const input = { params: { organisationId }, query: { month: chosen, at, ...(isAllTime && { fromMonth: firstMonth }) } }
  // Ratings default to the last published month, savings to the current month.
  const published = useOperation(countRatings, input, { enabled: view === 'ratings' }).data?.month
  const month = chosen ?? (view === 'ratings' ? (published ?? '') : today.slice(0, 7))
  const hrefOf = (place = at, of: string = view) => `/ratings?view=${of}${period}${place === undefined ? '' : `&at=${place}`}`
  const View = views[view]
  return (
    <div className="beside">
      <div className="beside-list">
        <TabLinks
          isBar
          label={t(pageTitle('ratings'))}
          links={Object.keys(views).map((key) => ({
            key,
            href: hrefOf(at, key),
            name: t(dynamicKey(`ratings.view.${key}`)),
            current: key === view,
          }))}
        />
        <div className="toolbar list-toolbar">
          <label className="buttons">
            {t('ratings.month')}
            <span>
              <Input type="month" value={isAllTime ? '' : month} onChange={({ target }) => address.set({ month: target.value })} />
            </span>
          </label>
        </div>
        {isAllTime && <p className="note">{t(figureLabels.allTime)}</p>}
        <View input={input} hrefOf={hrefOf} />
      </div>
    </div>
  )
}
