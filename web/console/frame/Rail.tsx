/** The rail: the work areas this post has, on every page in the same place. */
import {
  ApartmentOutlined,
  AuditOutlined,
  CalendarOutlined,
  FundProjectionScreenOutlined,
  HomeOutlined,
  IdcardOutlined,
  ReadOutlined,
  SafetyCertificateOutlined,
  SettingOutlined,
  StarOutlined,
  BranchesOutlined,
  SolutionOutlined,
} from '@ant-design/icons'
import type { ComponentType } from 'react'
import { Link, useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { type Area, areaOf, areas, pageAt, pathOf } from '../ui/areas.ts'
import { usePermittedPages } from '../ui/permissions.ts'

export const icons: Record<Exclude<Area, 'me'>, ComponentType> = {
  today: HomeOutlined,
  organisation: ApartmentOutlined,
  affairs: IdcardOutlined,
  activities: CalendarOutlined,
  assessment: AuditOutlined,
  education: ReadOutlined,
  services: SolutionOutlined,
  governance: BranchesOutlined,
  talent: StarOutlined,
  data: FundProjectionScreenOutlined,
  safety: SafetyCertificateOutlined,
  settings: SettingOutlined,
}

/** @param scope id of the organisation one looks at: it stays when one goes to another area */
export function Rail({ scope }: { scope: string }) {
  const t = useT()
  const pagesOf = usePermittedPages()
  const [path] = useLocation()
  const here = areaOf(pageAt(path))
  return (
    <nav className="rail" aria-label={t('console.areas')}>
      {areas.map((area) => {
        const [first] = pagesOf(area)
        if (first === undefined || area === 'me') return null
        const Icon = icons[area]
        const inside = (
          <>
            <Icon aria-hidden />
            <span>{t(`console.area.${area}`)}</span>
          </>
        )
        // The screen is a face of its own.
        return first === 'screen' ? (
          <a key={area} href={pathOf(first, scope)}>
            {inside}
          </a>
        ) : (
          <Link key={area} href={pathOf(first, scope)} aria-current={area === here ? 'true' : undefined}>
            {inside}
          </Link>
        )
      })}
    </nav>
  )
}
