/** How an audience's menu differs from the default, in which each page is under the area that its manifest names. */
import {
  AlertOutlined,
  AppstoreOutlined,
  BarChartOutlined,
  CalendarOutlined,
  ClockCircleOutlined,
  ControlOutlined,
  DashboardOutlined,
  EnvironmentOutlined,
  FormOutlined,
  FundProjectionScreenOutlined,
  HomeOutlined,
  LikeOutlined,
  ProfileOutlined,
  SendOutlined,
  SolutionOutlined,
  TeamOutlined,
  VideoCameraOutlined,
} from '@ant-design/icons'
import type { ComponentType } from 'react'
import type { Words } from '#contract/vocabulary'
import { aliases, type Area, areas } from './areas.ts'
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

const duty: Area = { ...areas.command, title: aliases.dutyAndDispatch, order: areas.governance.order + 1 }
const learning: Area = { ...areas.training, title: aliases.studyAndTraining, order: areas.governance.order + 2 }
const reporting: Area = { title: aliases.reporting, order: areas.services.order + 1, icon: BarChartOutlined }
const rest: Area = { title: aliases.more, order: areas.settings.order, icon: AppstoreOutlined }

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
    { page: 'cases', icon: SolutionOutlined, title: aliases.myCases },
    { page: 'queue', icon: TeamOutlined },
    { page: 'round', icon: EnvironmentOutlined },
    { page: 'catalogue', icon: ProfileOutlined },
    { page: 'ratings', icon: LikeOutlined, title: aliases.ratings },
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
  editorial: {
    pinned: [home, { page: 'cases', icon: SolutionOutlined, title: aliases.myCases }],
    moved: new Map([areas.media, areas.training, areas.exhibition, areas.governance].map((area) => [area, areas.media])),
    rest,
  },
  clerk: counter,
  station: counter,
  dispatcher: {
    pinned: [
      home,
      { page: 'reports', icon: SendOutlined, title: aliases.dispatchDesk },
      { page: 'reports', view: 'late', icon: ClockCircleOutlined, title: aliases.overdueReports },
      { page: 'reports', view: 'numbers', icon: BarChartOutlined, title: aliases.statistics },
      { page: 'reports', view: 'book', icon: ControlOutlined, title: aliases.routingRules },
      screen,
    ],
    moved: new Map([
      [areas.services, areas.services],
      [areas.command, duty],
    ]),
    rest,
  },
  duty: {
    pinned: [
      home,
      { page: 'commandDesk', icon: DashboardOutlined },
      { page: 'incidents', icon: AlertOutlined },
      { page: 'commandMap', icon: EnvironmentOutlined },
      { page: 'videoDesk', icon: VideoCameraOutlined },
      { page: 'roster', icon: CalendarOutlined },
      screen,
    ],
    moved: new Map([[areas.command, duty]]),
    rest,
  },
}
