internal import CThreads

/// Metrics of disk writes go by this name. Foundation's `Thread.name` can miss the kernel while a thread starts.
package func nameCurrentThread(_ name: String) { laurel_name_thread(name) }
