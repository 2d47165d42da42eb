/** The work areas (工作区) of the console's side menu. An area is shown when the user's post has a page in it. */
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
import type { Words } from '#contract/vocabulary'

export interface Area {
  title: Words
  /** Position in the side menu, lowest first. */
  order: number
  /** An area without an icon is not in the side menu. */
  icon?: ComponentType
}

export const areas = {
  today: { title: { zh: '今天', en: 'Today' }, order: 10, icon: HomeOutlined },
  organisation: { title: { zh: '组织', en: 'Organisation' }, order: 20, icon: ApartmentOutlined },
  affairs: { title: { zh: '党务', en: 'Affairs' }, order: 30, icon: IdcardOutlined },
  activities: { title: { zh: '活动', en: 'Activities' }, order: 40, icon: CalendarOutlined },
  assessment: { title: { zh: '考核', en: 'Assessment' }, order: 50, icon: AuditOutlined },
  education: { title: { zh: '宣教', en: 'Study' }, order: 60, icon: ReadOutlined },
  services: { title: { zh: '服务', en: 'Services' }, order: 70, icon: SolutionOutlined },
  governance: { title: { zh: '治理', en: 'Governance' }, order: 80, icon: BranchesOutlined },
  talent: { title: { zh: '人才', en: 'Talent' }, order: 90, icon: StarOutlined },
  data: { title: { zh: '数据', en: 'Data' }, order: 100, icon: FundProjectionScreenOutlined },
  safety: { title: { zh: '安全', en: 'Security' }, order: 110, icon: SafetyCertificateOutlined },
  settings: { title: { zh: '设置', en: 'Settings' }, order: 120, icon: SettingOutlined },
  me: { title: { zh: '我的', en: 'Mine' }, order: 130 },
} satisfies Record<string, Area>
