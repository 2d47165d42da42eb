import type { categories } from '#procedures/services'

type Category = (typeof categories)[number]

const theme = <Name extends string, Icon extends string>(name: Name, icon: Icon, members: [Category, ...Category[]]) => ({
  name,
  icon,
  members,
})

/** The catalogue's categories, grouped for browsing. */
export const serviceThemes = [
  theme('insurance', 'insurance', ['PENSION', 'SOCIAL_CARD', 'WORK_INJURY', 'UNEMPLOYMENT']),
  theme('medical', 'medical', ['HEALTH_INSURANCE', 'MEDICAL_BILLS', 'PUBLIC_HEALTH', 'CLINICS']),
  theme('residency', 'card', ['HOUSEHOLD', 'IDENTITY', 'RESIDENCE', 'PROOFS', 'TRAVEL']),
  theme('elder', 'elder', ['OLD_AGE', 'RETIREMENT', 'VETERANS', 'SERVICE_FAMILIES']),
  theme('aid', 'heart', ['MINIMUM_LIVING', 'HARDSHIP', 'CHILDREN_IN_NEED', 'DISABILITY', 'DISASTER']),
  theme('family', 'people', ['BIRTH', 'CHILDCARE', 'MARRIAGE', 'ADOPTION', 'FAMILY_PLANNING', 'DEATH']),
  theme('jobs', 'study', ['SCHOOL', 'STUDENT_AID', 'TEACHING', 'JOBS', 'TRAINING', 'START_UP', 'LABOUR_RIGHTS', 'QUALIFICATIONS']),
  theme('housing', 'house', ['HOMESTEAD', 'HOUSING_HELP', 'HOUSING_FUND', 'REAL_ESTATE', 'LAND_USE']),
  theme('farming', 'farm', ['FARM_SUBSIDIES', 'FARMLAND', 'FOREST', 'CROPS', 'LIVESTOCK', 'MACHINERY', 'FISHERY', 'COOPERATIVES']),
  theme('business', 'work', ['SHOPS', 'COMPANIES', 'FOOD', 'LICENSED_GOODS', 'TOURISM', 'SAFETY']),
  theme('transport', 'bus', ['DRIVING', 'ROADS', 'HAULAGE', 'WATER', 'ENVIRONMENT', 'STREETS']),
  theme('law', 'hall', ['LEGAL_AID', 'DISPUTES', 'REWARDS', 'SOCIETIES']),
]
