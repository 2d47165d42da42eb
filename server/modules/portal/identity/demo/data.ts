/** The users on the demo's sign-in page, grouped by scenario. */
import { agencyId } from '#modules/directory/agencies'
import type { Role } from '#contract/roles'
import { demoId } from '#modules/directory/organisations'

/**
 * Each block is a scenario title, then its users in order of appearance: `phone | name | post label | description | role and node | front
 * end`. The last two are optional. The node is given as `demoId` arguments or as an agency. Users with a role default to the console.
 */
const scenarios = `
边境村里开一次党员大会
19900000001 | 李阿普 | 隔界村党支部 · 书记 | 本季度的支部党员大会还没开：安排、通知、主持，最后确认记录。还有一篇资讯等着审。
19900000004 | 盘文亮 | 隔界村党支部 · 党员、护边员 | 在巡边路上收到通知，线上参会或请假，回到有信号的地方自动补传。
19900000002 | 白云芬 | 隔界村党支部 · 组织委员 | 点名、写会议记录，交书记确认；没有网络也能记。参观展厅改了日期，等她答复。
19900000031 | 周丽萍 | 金水河镇党委 · 管理员 | 看到全镇支部谁开了、谁还没开，帮助有困难的支部；给培训班排名额。 | COMMITTEE_ADMIN committee 532530102000

离乡十年，组织生活不断线
19900000021 | 张绍明 | 昭阳区头寨村第一党支部 · 党员 | 在昆明务工十年，活动证就在手机里：出示它，看自己这一年。
19900000027 | 龙正华 | 昭阳区头寨村第一党支部 · 党员 | 这个月要去昆明，用手机登记外出。
19900000022 | 陈国安 | 昭阳区头寨村第一党支部 · 书记 | 看到登记，定联系人，看外出党员在昆明参加了什么。 | BRANCH_SECRETARY branch 530602104206 1
19900000023 | 刘德芳 | 昭阳区盘河镇党委 · 管理员 | 发流动党员电子活动证，到期换发，该转的组织关系转出去；答复培训需求。 | COMMITTEE_ADMIN committee 530602104000
19900000024 | 马晓东 | 昆明流动党员管理党工委 · 管理员 | 扫活动证办理报到，编入支部，看谁还没有报到。 | COMMITTEE_ADMIN floating committee
19900000025 | 邓丽娟 | 昭通驻昆流动党员党支部 · 书记 | 在工地开主题党日，门口没有网络也能核验活动证。 | BRANCH_SECRETARY branch 昭通驻昆流动党员 | mobile
19900000026 | 赵文 | 昭通驻昆流动党员党支部 · 记录人 | 写活动记录，交书记确认，家乡支部随后就看得到。 | RECORDER branch 昭通驻昆流动党员 | mobile

从全省看到一个支部
19900000033 | 王海燕 | 省委组织部 · 管理员 | 在大屏上看全省，从州市一路打开到一个支部的一次会议；答复展厅预约。 | ORG_DEPARTMENT committee 530000000000 | screen
19900000032 | 杨志强 | 金平县委组织部 · 管理员 | 办理党组织设立、调整和撤销，看全县组织生活；审资讯，答复展厅预约。 | ORG_DEPARTMENT committee 532530000000

年终考核，不用出门
19900000034 | 赵建军 | 省公路局党委 · 管理员 | 起草方案，请专家，抽签，排日程，反馈结果。只考核下面这一个单位、三人一组，一个工作日就能走完。 | COMMITTEE_ADMIN highways

居民办事，不用跑
19900000051 | 李阿香 | 金水河村 · 居民 | 给父亲申请残疾人补贴，没有信号也能填，随时看办到哪一步。
19900000052 | 罗小琴 | 金水河镇便民服务中心 · 办事员 | 受理申请，入户核查；也替没有手机的人办。县里要的材料每周报一次。 | CASE_OFFICER agency 532530102000
19900000053 | 普建民 | 金平县残疾人联合会 · 办事员 | 审核残疾等级，和民政局同时办，不用等。 | CASE_OFFICER agency 532530000000 DISABILITY
19900000054 | 杨丽红 | 金平县民政局 · 办事员 | 审核家庭情况。 | CASE_OFFICER agency 532530000000 CIVIL_AFFAIRS
19900000055 | 马国栋 | 金平县民政局 · 负责人 | 决定批准还是不批准，写明理由；为基层减负，把关向下要的材料。 | AGENCY_HEAD agency 532530000000 CIVIL_AFFAIRS
19900000056 | 白文清 | 金平县财政局 · 办事员 | 把补贴发到账上。 | CASE_OFFICER agency 532530000000 FINANCE
19900000035 | 段永平 | 金平县人民政府 · 负责人 | 县里出了大事，马上知道并批示；管好各部门的电话和时间；裁定一份材料该不该报。 | AGENCY_HEAD agency 532530000000

在村里的服务站，一次办完
19900000095 | 盘秀英 | 金水河村便民服务站 · 代办员 | 替来的人申请，没有网络也能收件；受了委托就替出不了门的人办，结果送到家。 | CASE_OFFICER agency 532530102201
19900000096 | 刀晓兰 | 金平县卫生健康局 · 办事员 | 审查出生医学证明，申请人只填过一张表。 | CASE_OFFICER agency 532530000000 HEALTH
19900000097 | 熊建华 | 金平县卫生健康局 · 负责人 | 批准以后，孩子的户口接着就办。 | AGENCY_HEAD agency 532530000000 HEALTH

随手一拍，有人来办
19900000071 | 自美芳 | 彝人古镇社区 · 居民 | 拍下乱倒的垃圾，看谁来办、几点办完；不登录也能拍。
19900000072 | 起晓燕 | 楚雄市政务服务管理局 · 派单员 | 看照片，并掉重复的，派给该管的单位。 | CASE_OFFICER agency 532301000000 ANY
19900000073 | 张立新 | 楚雄市住建局 · 办事员 | 不归本单位管的，24小时内说明该谁管。 | CASE_OFFICER agency 532301000000 HOUSING
19900000074 | 罗有才 | 楚雄市城市管理局 · 外勤 | 到现场办好，在原处拍一张；没有信号也能记。 | CASE_OFFICER agency 532301000000 URBAN | mobile
19900000075 | 李春华 | 楚雄市政务服务管理局 · 负责人 | 看数字，改派单规则，先试算再发布。 | AGENCY_HEAD agency 532301000000 ANY
19900000076 | 高正清 | 楚雄市纪委监委 · 信访室 | 反映干部的，只有这里看得到。 | CASE_OFFICER agency 532301000000 DISCIPLINE

夜里出了急事，一直有人管
19900000061 | 李建明 | 金水河镇便民服务中心 · 值班员 | 接班，看前一班留下什么；来了急事就派人。 | CASE_OFFICER agency 532530102000
19900000062 | 赵国华 | 金水河镇便民服务中心 · 负责人 | 同事值不了的班，同意以后请别人替。 | AGENCY_HEAD agency 532530102000
19900000063 | 杨晓东 | 金平县应急管理局 · 值班员 | 严重的由县里定级、派人，处置完再解除。 | CASE_OFFICER agency 532530000000 EMERGENCY
19900000068 | 李永华 | 红河州应急管理局 · 值班员 | 县里处置不了的，接手指挥，或者请省里指挥。 | CASE_OFFICER agency 532500000000 EMERGENCY
19900000069 | 张云峰 | 云南省应急管理厅 · 值班员 | 州市处置不了的，接手指挥。 | CASE_OFFICER agency 530000000000 EMERGENCY

社区吹哨，几家一起办
19900000081 | 普秀兰 | 彝人古镇社区党委 · 管理员 | 一家办不了的事就吹哨，办完评价；给居民的需求找资源。 | COMMITTEE_ADMIN village 532301102006
19900000082 | 鲁永康 | 彝人古镇物业党支部 · 书记 | 共建单位：应哨、到场，写下做了什么。 | BRANCH_SECRETARY branch 532301102006 5
19900000083 | 何志坚 | 楚雄公路分局党支部 · 书记 | 共建单位：认领社区的项目，花了多少钱、多少工都公开。 | BRANCH_SECRETARY highways 532301000000
19900000084 | 段晓梅 | 楚雄市市场监督管理局 · 负责人 | 共建单位：该去的去，不该去的说明理由。 | AGENCY_HEAD agency 532301000000 MARKET
19900000085 | 起正荣 | 东瓜镇党委 · 管理员 | 有单位不来，裁定该谁去。 | COMMITTEE_ADMIN committee 532301102000

人才在基层，逐级报到省里
19900000064 | 钱晓敏 | 金平县人社局 · 办事员 | 看申报的材料齐不齐，缺的请本人补一次。 | CASE_OFFICER agency 532530000000 LABOUR
19900000065 | 孙国良 | 红河州人社局 · 办事员 | 一批一起审查，报到省里。 | CASE_OFFICER agency 532500000000 LABOUR
19900000066 | 周文 | 云南省人社厅 · 办事员 | 记下谁评上了，公示期间核实异议。 | CASE_OFFICER agency 530000000000 LABOUR
19900000067 | 和志明 | 云南省人社厅 · 负责人 | 审核公示名单，期满后按会议决定定人选。 | AGENCY_HEAD agency 530000000000 LABOUR

全省一本事项目录
19900000093 | 白永康 | 红河州政务服务管理局 · 经办人 | 复核群众对县里答复不满意的办事投诉。 | CASE_OFFICER agency 532500000000 ANY
19900000091 | 杨立新 | 云南省政务服务管理局 · 负责人 | 用 Excel 修改事项，或者暂停一项；先试导入，再请另一位负责人同意。 | AGENCY_HEAD agency 530000000000 ANY
19900000092 | 和春梅 | 云南省政务服务管理局 · 负责人 | 看清每一处改了什么，再同意。 | AGENCY_HEAD agency 530000000000 ANY

内外网之间，两个人带一张盘
19900000044 | 木云生 | 省委组织部 · 交换员 | 把要进内网的内容打包，导入内网带出来的公示。 | EXCHANGE_OFFICER committee 530000000000
19900000045 | 谭雪莲 | 省委组织部 · 交换员 | 核对内网的指纹；看过包里是什么，再批准带出。 | EXCHANGE_OFFICER committee 530000000000

三个人管平台，谁也不能独断
19900000042 | 孙静 | 省级平台 · 安全管理员 | 授予岗位，不能授予自己，也看不到业务记录。 | SECURITY_ADMIN committee 530000000000
19900000041 | 何明辉 | 省级平台 · 系统管理员 | 只管机器，看不到任何业务记录。 | SYSTEM_ADMIN committee 530000000000
19900000043 | 吴凯 | 省级平台 · 审计管理员 | 查谁看过什么、为了什么，记录改不了。 | AUDITOR committee 530000000000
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

export const demoUsers: readonly DemoUser[] = scenarios
  .trim()
  .split('\n\n')
  .flatMap((part) => {
    const [tale = '', ...people] = part.split('\n')
    return people.map((line) => {
      const [phone = '', name = '', post = '', story = '', office, face = office === undefined ? 'mobile' : 'console'] = line.split(' | ')
      return { tale, phone, name, post, story, face, office: office === undefined ? undefined : parsePost(office) }
    })
  })

/**
 * Users listed after the highway bureau's administrator: one office's secretary, and members to invite as experts. Their names are
 * generated with the other demo members.
 */
export const highwayDemoUsers: readonly (Pick<DemoUser, 'story' | 'face'> & { office: string; role: Role })[] = (
  [
    ['530600000000', 'BRANCH_SECRETARY', 'mobile', '对方案提意见，用手机连线，逐项看结果；有异议就申诉，由省委组织部复核。'],
    ['530100000000', 'MEMBER', 'console', '受邀当专家：看记录，连线，独立评分，再合议。'],
    ['530300000000', 'MEMBER', 'mobile', '受邀当专家：用手机也能连线、评分。'],
    ['530400000000', 'MEMBER', 'mobile', '受邀当专家：有亲属在被考核单位的，先申报。'],
    ['530500000000', 'MEMBER', 'mobile', '受邀当专家：三人一组，多出的一位在有人回避时递补。'],
  ] as const
).map(([area, role, face, story]) => ({ office: demoId('highways', area), role, face, story }))

/** A branch outside 金水河镇. Only the members that the scenarios need get an account. */
const floatingHomeBranch = demoId('branch', '530602104206', '1')
export const scenarioMembers: readonly { branch: string; phone: string }[] = [
  { branch: floatingHomeBranch, phone: '19900000021' },
  { branch: floatingHomeBranch, phone: '19900000027' },
]
