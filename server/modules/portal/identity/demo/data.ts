/** The users on the demo's sign-in page, grouped by scenario. */
import { agencyId } from '#modules/directory/agencies'
import type { Role } from '#contract/roles'
import { demoId } from '#modules/directory/organisations'

/**
 * Each block is a scenario title, then its users in order of appearance: `phone | name | post label | description | role and node | front
 * end`. The last two are optional. The node is given as `demoId` arguments or as an agency. Users with a role default to the console.
 */
const scenarios = `
边境村网上党支部
19900000001 | 李阿普 | 隔界村党支部 · 书记 | 发起并主持本季度支部党员大会，审核会议记录和资讯。
19900000004 | 盘文亮 | 隔界村党支部 · 党员、护边员 | 接收会议通知，线上参会或请假，交纳党费。
19900000002 | 白云芬 | 隔界村党支部 · 组织委员 | 考勤登记、填写会议记录、收缴党费，支持离线办理。
19900000031 | 周丽萍 | 金水河镇党委 · 管理员 | 督办全镇组织生活，审批组织关系转接，分配培训名额。 | COMMITTEE_ADMIN committee 532530102000

流动党员管理
19900000021 | 张绍明 | 昭阳区头寨村第一党支部 · 党员 | 在昆明务工十年，出示电子活动证，查看活动记录。
19900000027 | 龙正华 | 昭阳区头寨村第一党支部 · 党员 | 即将赴昆明务工，通过手机办理外出登记。
19900000022 | 陈国安 | 昭阳区头寨村第一党支部 · 书记 | 审核外出登记，指定联系人，查看流动党员活动记录。 | BRANCH_SECRETARY branch 530602104206 1
19900000023 | 刘德芳 | 昭阳区盘河镇党委 · 管理员 | 发放、换发电子活动证，办理组织关系转接，答复培训需求。 | COMMITTEE_ADMIN committee 530602104000
19900000024 | 马晓东 | 昆明流动党员管理党工委 · 管理员 | 扫码办理流入报到，将流动党员编入支部。 | COMMITTEE_ADMIN floating committee
19900000025 | 邓丽娟 | 昭通驻昆流动党员党支部 · 书记 | 组织主题党日，现场核验电子活动证。 | BRANCH_SECRETARY branch 昭通驻昆流动党员 | mobile
19900000026 | 赵文 | 昭通驻昆流动党员党支部 · 记录人 | 填写活动记录，审核后同步至流出地党支部。 | RECORDER branch 昭通驻昆流动党员 | mobile

全省党建总览
19900000033 | 王海燕 | 省委组织部 · 管理员 | 查看全省党建数据，逐级查询至支部，审核展厅预约。 | ORG_DEPARTMENT committee 530000000000 | screen
19900000032 | 杨志强 | 金平县委组织部 · 管理员 | 办理党组织设置与调整，督办全县组织生活，审核资讯。 | ORG_DEPARTMENT committee 532530000000

年终视频考核
19900000034 | 赵建军 | 省公路局党委 · 管理员 | 制定考核方案，组建专家组，调度视频考核，反馈考核结果。 | COMMITTEE_ADMIN highways

便民服务网上办理
19900000051 | 李阿香 | 金水河村 · 居民 | 为父亲申请残疾人补贴，查询办理进度。
19900000052 | 罗小琴 | 金水河镇便民服务中心 · 办事员 | 受理申请、入户核查、代办申请、报送材料。 | CASE_OFFICER agency 532530102000
19900000053 | 普建民 | 金平县残疾人联合会 · 办事员 | 审核残疾等级，与民政局并联办理。 | CASE_OFFICER agency 532530000000 DISABILITY
19900000054 | 杨丽红 | 金平县民政局 · 办事员 | 审核申请人家庭情况。 | CASE_OFFICER agency 532530000000 CIVIL_AFFAIRS
19900000055 | 马国栋 | 金平县民政局 · 负责人 | 审批补贴申请，审核报表任务。 | AGENCY_HEAD agency 532530000000 CIVIL_AFFAIRS
19900000056 | 白文清 | 金平县财政局 · 办事员 | 办理补贴发放。 | CASE_OFFICER agency 532530000000 FINANCE
19900000035 | 段永平 | 金平县人民政府 · 负责人 | 批示重大事件，维护部门信息，裁定减负问题。 | AGENCY_HEAD agency 532530000000

村级服务站代办
19900000095 | 盘秀英 | 金水河村便民服务站 · 代办员 | 代办申请、离线收件、上门服务。 | CASE_OFFICER agency 532530102201
19900000096 | 刀晓兰 | 金平县卫生健康局 · 办事员 | 审查出生医学证明申请。 | CASE_OFFICER agency 532530000000 HEALTH
19900000097 | 熊建华 | 金平县卫生健康局 · 负责人 | 审批出生医学证明，联办户口登记。 | AGENCY_HEAD agency 532530000000 HEALTH

随手拍
19900000071 | 自美芳 | 彝人古镇社区 · 居民 | 通过随手拍反映问题，查询进度并评价。
19900000072 | 起晓燕 | 楚雄市政务服务管理局 · 派单员 | 受理群众诉求，合并重复诉求，派发承办单位。 | CASE_OFFICER agency 532301000000 ANY
19900000073 | 张立新 | 楚雄市住建局 · 办事员 | 办理诉求，非本单位职责的在24小时内申请改派。 | CASE_OFFICER agency 532301000000 HOUSING
19900000074 | 罗有才 | 楚雄市城市管理局 · 外勤 | 现场处置并上传照片，支持离线办理。 | CASE_OFFICER agency 532301000000 URBAN | mobile
19900000075 | 李春华 | 楚雄市政务服务管理局 · 负责人 | 查看统计分析，试算并发布派单规则。 | AGENCY_HEAD agency 532301000000 ANY
19900000076 | 高正清 | 楚雄市纪委监委 · 信访室 | 受理涉及干部的问题反映。 | CASE_OFFICER agency 532301000000 DISCIPLINE

应急值守与事件处置
19900000061 | 李建明 | 金水河镇便民服务中心 · 值班员 | 值班交接、事件接报、先期处置。 | CASE_OFFICER agency 532530102000
19900000062 | 赵国华 | 金水河镇便民服务中心 · 负责人 | 审批换班申请。 | AGENCY_HEAD agency 532530102000
19900000063 | 杨晓东 | 金平县应急管理局 · 值班员 | 核定事件等级，指派处置力量，解除响应。 | CASE_OFFICER agency 532530000000 EMERGENCY
19900000068 | 李永华 | 红河州应急管理局 · 值班员 | 指挥县级上报的事件，申请提级处置。 | CASE_OFFICER agency 532500000000 EMERGENCY
19900000069 | 张云峰 | 云南省应急管理厅 · 值班员 | 指挥州（市）上报的事件。 | CASE_OFFICER agency 530000000000 EMERGENCY

社区吹哨、部门报到
19900000081 | 普秀兰 | 彝人古镇社区党委 · 管理员 | 发起社区吹哨并评价，对接居民需求与共建资源。 | COMMITTEE_ADMIN village 532301102006
19900000082 | 鲁永康 | 彝人古镇物业党支部 · 书记 | 响应社区吹哨，到场处置并反馈结果。 | BRANCH_SECRETARY branch 532301102006 5
19900000083 | 何志坚 | 楚雄公路分局党支部 · 书记 | 认领共建项目，公开资金和用工情况。 | BRANCH_SECRETARY highways 532301000000
19900000084 | 段晓梅 | 楚雄市市场监督管理局 · 负责人 | 响应社区吹哨，对职责分工提出异议。 | AGENCY_HEAD agency 532301000000 MARKET
19900000085 | 起正荣 | 东瓜镇党委 · 管理员 | 协调共建单位，裁定职责争议。 | COMMITTEE_ADMIN committee 532301102000

人才申报评审
19900000064 | 钱晓敏 | 金平县人社局 · 办事员 | 初审人才申报材料，一次性告知补正。 | CASE_OFFICER agency 532530000000 LABOUR
19900000065 | 孙国良 | 红河州人社局 · 办事员 | 批量复审人才申报，上报省级。 | CASE_OFFICER agency 532500000000 LABOUR
19900000066 | 周文 | 云南省人社厅 · 办事员 | 登记评审结果，核实公示异议。 | CASE_OFFICER agency 530000000000 LABOUR
19900000067 | 和志明 | 云南省人社厅 · 负责人 | 审核公示名单，确定入选人员。 | AGENCY_HEAD agency 530000000000 LABOUR

服务事项管理
19900000093 | 白永康 | 红河州政务服务管理局 · 经办人 | 复核群众对县级答复不满意的投诉。 | CASE_OFFICER agency 532500000000 ANY
19900000091 | 杨立新 | 云南省政务服务管理局 · 负责人 | 导入、修改或暂停服务事项，提交复核。 | AGENCY_HEAD agency 530000000000 ANY
19900000092 | 和春梅 | 云南省政务服务管理局 · 负责人 | 复核服务事项变更。 | AGENCY_HEAD agency 530000000000 ANY

内容编审
19900000141 | 罗晓雯 | 省委组织部 · 内容编辑 | 编写资讯、学习资料和展厅，提交审核。 | EDITOR committee 530000000000
19900000142 | 耿兴平 | 省委组织部 · 内容审核员 | 办理稿件初审或复审。 | REVIEWER committee 530000000000
19900000143 | 迟玉兰 | 省委组织部 · 内容审核员 | 办理稿件初审或复审。 | REVIEWER committee 530000000000
19900000144 | 锁朝辉 | 省委组织部 · 审批人 | 办理内容终审和双人复核。 | APPROVER committee 530000000000

内外网数据交换
19900000044 | 木云生 | 省委组织部 · 交换员 | 导出外网数据，导入内网公示信息。 | EXCHANGE_OFFICER committee 530000000000
19900000045 | 谭雪莲 | 省委组织部 · 交换员 | 核对校验码，审批数据导出。 | EXCHANGE_OFFICER committee 530000000000

系统管理
19900000042 | 孙静 | 省级平台 · 安全管理员 | 管理岗位授权。 | SECURITY_ADMIN committee 530000000000
19900000041 | 何明辉 | 省级平台 · 系统管理员 | 查看系统状态，维护系统设置。 | SYSTEM_ADMIN committee 530000000000
19900000043 | 吴凯 | 省级平台 · 审计管理员 | 查询审计记录，核验记录完整性。 | AUDITOR committee 530000000000
`

/** Colleagues for the workflows that need several people. An article needs three reviewers besides its author. */
const colleagues = `
资讯审校与双人复核
19900000101 | 沈国强 | 省委组织部 · 资讯初审 | 初审省级资讯，复核党组织调整和数据导出。 | ORG_DEPARTMENT committee 530000000000
19900000102 | 唐雅琴 | 省委组织部 · 资讯复审 | 复审省级资讯和教育片。 | ORG_DEPARTMENT committee 530000000000
19900000103 | 郑维民 | 省委组织部 · 资讯终审 | 终审并发布资讯和教育片。 | ORG_DEPARTMENT committee 530000000000
19900000104 | 许文涛 | 红河州委组织部 · 管理员 | 查看全州党建数据，督办组织生活，编发州级资讯。 | ORG_DEPARTMENT committee 532500000000
19900000105 | 苏婉玲 | 红河州委组织部 · 审核员 | 审校州、县资讯，办理双人复核。 | ORG_DEPARTMENT committee 532500000000
19900000106 | 曹瑞芳 | 金平县委组织部 · 审核员 | 审校县级资讯，复核党组织调整和批量授岗。 | ORG_DEPARTMENT committee 532530000000
19900000107 | 黄启明 | 金水河镇党委 · 审核员 | 审校镇级资讯，复核党费期初余额和数据导出。 | COMMITTEE_ADMIN committee 532530102000
19900000108 | 冯雪梅 | 省公路局党委 · 审核员 | 复核考核申诉和专家回避。 | COMMITTEE_ADMIN highways
`

export interface DemoUser {
  tale: string
  phone: string
  name: string
  post: string
  story: string
  face: string
  office: { role: Role; nodeId: string } | undefined
}

function parsePost(text: string): DemoUser['office'] {
  const [role, ...nodeParts] = text.split(' ')
  const [first, area = '', matter] = nodeParts
  return { role: role as Role, nodeId: first === 'agency' ? agencyId(area, matter) : demoId(...nodeParts) }
}

/** Parses blocks in the format of `scenarios`. */
export const parseDemoUsers = (text: string): DemoUser[] =>
  text
    .trim()
    .split('\n\n')
    .flatMap((part) => {
      const [tale = '', ...people] = part.split('\n')
      return people.map((line) => {
        const [phone = '', name = '', post = '', story = '', office, face = office === undefined ? 'mobile' : 'console'] = line.split(' | ')
        return { tale, phone, name, post, story, face, office: office === undefined ? undefined : parsePost(office) }
      })
    })

export const demoUsers: readonly DemoUser[] = parseDemoUsers(scenarios)
export const demoColleagues: readonly DemoUser[] = parseDemoUsers(colleagues)

/**
 * Users listed after the highway bureau's administrator: one office's secretary, and members to invite as experts. Their names are
 * generated with the other demo members.
 */
export const highwayDemoUsers: readonly (Pick<DemoUser, 'story' | 'face'> & { office: string; role: Role })[] = (
  [
    ['530600000000', 'BRANCH_SECRETARY', 'mobile', '代表被考核单位参加视频考核，确认结果或提出申诉。'],
    ['530100000000', 'MEMBER', 'console', '考核专家：主持考核会，查阅记录，评分并组织合议。'],
    ['530300000000', 'MEMBER', 'mobile', '考核专家：通过手机参加视频考核并评分。'],
    ['530400000000', 'MEMBER', 'mobile', '考核专家：申报回避事项，独立评分。'],
    ['530500000000', 'MEMBER', 'mobile', '考核专家：查看本组评分，其他专家回避时参加补抽。'],
  ] as const
).map(([area, role, face, story]) => ({ office: demoId('highways', area), role, face, story }))

/** A branch outside 金水河镇. Only the members that the scenarios need get an account. */
const floatingHomeBranch = demoId('branch', '530602104206', '1')
export const scenarioMembers: readonly { branch: string; phone: string }[] = [
  { branch: floatingHomeBranch, phone: '19900000021' },
  { branch: floatingHomeBranch, phone: '19900000027' },
]
