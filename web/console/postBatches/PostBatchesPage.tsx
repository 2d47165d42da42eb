export const PostBatchesPage = () => null
