export { ElectionPart } from './ElectionPart.tsx'
export { ElectionRequest } from './ElectionRequest.tsx'
export { ElectionStep } from './ElectionStep.tsx'
