/** How an audience's menu differs from the default, in which each page is under the area that its manifest names. */
import {
  AlertOutlined,
  AppstoreOutlined,
  BarChartOutlined,
  CalendarOutlined,
  ClockCircleOutlined,
  ControlOutlined,
  EnvironmentOutlined,
  FormOutlined,
  FundProjectionScreenOutlined,
  HomeOutlined,
  InboxOutlined,
  LikeOutlined,
  ProfileOutlined,
  SendOutlined,
  SolutionOutlined,
  SwapOutlined,
  TeamOutlined,
} from '@ant-design/icons'
import type { ComponentType } from 'react'
import type { Words } from '#contract/vocabulary'
import { type Area, areas } from './areas.ts'
import type { Audience } from './audience.ts'
import type { PageId } from './navigation.ts'

interface MenuLayout {
  /** Pages at the top of the first level. `view` is the value of the URL parameter of that name. */
  pinned?: { page: PageId; icon: ComponentType; title?: Words; view?: string }[]
  /** Shows the pages of one area under another. */
  moved?: Map<Area, Area>
  /** Takes the pages that are neither pinned nor moved. */
  rest?: Area
}

const duty: Area = { ...areas.command, title: { zh: '值班调度', en: 'Duty and dispatch' }, order: areas.governance.order + 1 }
const learning: Area = { ...areas.training, title: { zh: '学习培训', en: 'Study and training' }, order: areas.governance.order + 2 }
const reporting: Area = { title: { zh: '本级报表', en: 'Reporting' }, order: areas.services.order + 1, icon: BarChartOutlined }
const rest: Area = { title: { zh: '其他业务', en: 'More' }, order: areas.settings.order, icon: AppstoreOutlined }

const withoutCentres: [Area, Area][] = [
  [areas.media, learning],
  [areas.training, learning],
  [areas.exhibition, learning],
  [areas.data, reporting],
]
const grassroots: MenuLayout = { moved: new Map([...withoutCentres, [areas.command, duty]]) }
const home = { page: 'today', icon: HomeOutlined } as const
const screen = { page: 'screen', icon: FundProjectionScreenOutlined } as const

const counter: MenuLayout = {
  pinned: [
    home,
    { page: 'counter', icon: FormOutlined },
    { page: 'cases', icon: SolutionOutlined, title: { zh: '我的办件', en: 'My cases' } },
    { page: 'queue', icon: TeamOutlined },
    { page: 'round', icon: EnvironmentOutlined },
    { page: 'catalogue', icon: ProfileOutlined },
    { page: 'ratings', icon: LikeOutlined, title: { zh: '好差评', en: 'Ratings' } },
  ],
  moved: new Map([[areas.command, duty]]),
  rest,
}

export const menuLayouts: Partial<Record<Audience, MenuLayout>> = {
  township: grassroots,
  village: grassroots,
  branch: grassroots,
  department: grassroots,
  labour: grassroots,
  sector: { moved: new Map(withoutCentres) },
  clerk: counter,
  station: counter,
  dispatcher: {
    pinned: [
      home,
      { page: 'reports', icon: SendOutlined, title: { zh: '派单台', en: 'Dispatch desk' } },
      { page: 'reports', view: 'late', icon: ClockCircleOutlined, title: { zh: '督办', en: 'Overdue reports' } },
      { page: 'reports', view: 'numbers', icon: BarChartOutlined, title: { zh: '统计分析', en: 'Statistics' } },
      { page: 'reports', view: 'book', icon: ControlOutlined, title: { zh: '派单规则', en: 'Routing rules' } },
      screen,
    ],
    moved: new Map([[areas.services, areas.services]]),
    rest,
  },
  duty: {
    pinned: [
      { ...home, title: { zh: '值班台', en: 'Duty desk' } },
      { page: 'governing', icon: AlertOutlined },
      { page: 'map', icon: EnvironmentOutlined, title: { zh: '一张图', en: 'Map' } },
      { page: 'roster', icon: CalendarOutlined },
      { page: 'handovers', icon: SwapOutlined },
      { page: 'stock', icon: InboxOutlined },
      screen,
    ],
    rest,
  },
}
