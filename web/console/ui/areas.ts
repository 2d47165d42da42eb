/** The work areas (工作区) of the console's side menu. An area is shown when the user's post has a page in it. */
import {
  AlertOutlined,
  AuditOutlined,
  BankOutlined,
  BranchesOutlined,
  DatabaseOutlined,
  FlagOutlined,
  FolderOpenOutlined,
  HomeOutlined,
  ReadOutlined,
  SafetyCertificateOutlined,
  SettingOutlined,
  SolutionOutlined,
  StarOutlined,
  TeamOutlined,
  VideoCameraOutlined,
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
  workbench: { title: { zh: '工作台', en: 'Workbench' }, order: 10, icon: HomeOutlined },
  party: { title: { zh: '基层党建', en: 'Party building' }, order: 20, icon: FlagOutlined },
  assessment: { title: { zh: '年终考核', en: 'Year-end assessment' }, order: 30, icon: AuditOutlined },
  cadres: { title: { zh: '干部管理', en: 'Cadres' }, order: 40, icon: FolderOpenOutlined },
  servants: { title: { zh: '公务员管理', en: 'Civil service' }, order: 50, icon: TeamOutlined },
  talent: { title: { zh: '人才工作', en: 'Talent' }, order: 60, icon: StarOutlined },
  data: { title: { zh: '大数据中心', en: 'Data centre' }, order: 70, icon: DatabaseOutlined },
  command: { title: { zh: '调度指挥中心', en: 'Command centre' }, order: 80, icon: AlertOutlined },
  media: { title: { zh: '制播运维中心', en: 'Media centre' }, order: 90, icon: VideoCameraOutlined },
  training: { title: { zh: '培训中心', en: 'Training centre' }, order: 100, icon: ReadOutlined },
  exhibition: { title: { zh: '展示体验中心', en: 'Exhibition centre' }, order: 110, icon: BankOutlined },
  governance: { title: { zh: '基层治理', en: 'Governance' }, order: 120, icon: BranchesOutlined },
  services: { title: { zh: '便民服务', en: 'Public services' }, order: 130, icon: SolutionOutlined },
  safety: { title: { zh: '安全管理', en: 'Security' }, order: 140, icon: SafetyCertificateOutlined },
  settings: { title: { zh: '系统设置', en: 'Settings' }, order: 150, icon: SettingOutlined },
  me: { title: { zh: '个人中心', en: 'My account' }, order: 160 },
} satisfies Record<string, Area>

/** The names under which some audiences know an area or a page; see menuLayouts.ts. */
export const aliases = {
  dutyAndDispatch: { zh: '值班调度', en: 'Duty and dispatch' },
  studyAndTraining: { zh: '学习培训', en: 'Study and training' },
  reporting: { zh: '本级报表', en: 'Reporting' },
  more: { zh: '其他业务', en: 'More' },
  myCases: { zh: '我的办件', en: 'My cases' },
  ratings: { zh: '好差评', en: 'Ratings' },
  dispatchDesk: { zh: '派单台', en: 'Dispatch desk' },
  overdueReports: { zh: '督办', en: 'Overdue reports' },
  statistics: { zh: '统计分析', en: 'Statistics' },
  routingRules: { zh: '派单规则', en: 'Routing rules' },
} satisfies Record<string, Words>
