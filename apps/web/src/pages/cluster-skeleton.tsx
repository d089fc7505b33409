import { useLocation } from 'react-router';
import { CLUSTER_TAB, pageBehind } from '../stores/cluster-address.ts';
import { Skeleton, Skeletons } from '../ui/skeleton.tsx';

/** Shown while a page of the Cluster tab loads. Its blocks are as high as the parts of the Overview of a healthy cluster. */
export function ClusterPageSkeleton() {
  const { pathname } = useLocation();
  return (
    <Skeletons>
      {pageBehind(pathname) === CLUSTER_TAB ? (
        <>
          <Skeleton className="h-28.5 max-md:h-53" />
          <Skeleton className="h-66 max-md:h-143" />
          <Skeleton className="h-10.5 max-md:h-24" />
          <Skeleton className="h-27 max-md:h-52" />
        </>
      ) : (
        <Skeleton className="h-80" />
      )}
    </Skeletons>
  );
}

/** Like `ClusterPageSkeleton`, with an empty line above it for the links to the tab's pages. */
export function ClusterSkeleton() {
  return (
    <>
      <div className="mb-3 h-8" />
      <ClusterPageSkeleton />
    </>
  );
}
